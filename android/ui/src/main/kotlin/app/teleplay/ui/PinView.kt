package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.FlowRow
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.layout.wrapContentHeight
import androidx.compose.foundation.rememberScrollState
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.foundation.verticalScroll
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.semantics.LiveRegionMode
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.heading
import androidx.compose.ui.semantics.liveRegion
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.text.style.TextAlign
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.screen.PinEvent
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.state.Icon
import app.teleplay.core.text.t

/** The PIN as dots, and its keys: side by side on a wide screen. */
@Composable
internal fun PinView(view: PageView, screen: PinScreen, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    FlowRow(
        modifier.fillMaxSize().background(Brush.verticalGradient(listOf(Colors.surface, Colors.background)))
            .windowInsetsPadding(WindowInsets.safeDrawing).wrapContentHeight().verticalScroll(rememberScrollState()).padding(sizes.margin, sizes.topMargin),
        Arrangement.spacedBy(48.dp, Alignment.CenterHorizontally),
        itemVerticalAlignment = Alignment.CenterVertically,
    ) {
        Column(Modifier.width(if (sizes.isTv) 400.dp else 320.dp), Arrangement.spacedBy(20.dp), Alignment.CenterHorizontally) {
            Symbol(Icon.Lock, color = Colors.accent, size = 40.dp)
            Label(view.page.title.orEmpty(), Modifier.semantics { heading() }, sizes.title, bold = true)
            Dots(screen.digits.length)
            val color = if (screen.problem == null) Colors.muted else Colors.accent
            Label(view.page.text.orEmpty(), Modifier.semantics { liveRegion = LiveRegionMode.Polite }, color = color, minLines = 3, align = TextAlign.Center)
        }
        val pad = view.page.rows.single()
        Column(Modifier.padding(8.dp), Arrangement.spacedBy(12.dp)) {
            for (line in view.controls(pad).chunked(pad.columns)) {
                LeftToRight { Row(horizontalArrangement = Arrangement.spacedBy(16.dp)) { line.forEach { PinKey(it) } } }
            }
        }
    }
}

@Composable
private fun Dots(typed: Int) = LeftToRight {
    Row(Modifier.semantics { contentDescription = t("Digits typed: {number}", "number" to typed) }, Arrangement.spacedBy(14.dp)) {
        repeat(maxOf(PinScreen.MIN_DIGITS, typed)) {
            Box(Modifier.size(18.dp).background(if (it < typed) Colors.text else Colors.muted.copy(alpha = 0.3f), CircleShape))
        }
    }
}

@Composable
private fun PinKey(control: Control) {
    val item = control.item
    val background = if (item.event == PinEvent.Send) Colors.accent else Colors.glass
    val color = contentColor(control, background)
    Box(
        Modifier.size(72.dp).buttonFace(control, CircleShape, background).semantics {
            if (item.icon !=
                null
            ) {
                contentDescription = item.title
            }
        },
        Alignment.Center,
    ) {
        item.icon?.let { Symbol(it, color = color, size = 28.dp) } ?: Label(item.title, size = 30.sp, color = color)
    }
}
