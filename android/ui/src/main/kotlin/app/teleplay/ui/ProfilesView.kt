package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.lazy.LazyColumn
import androidx.compose.foundation.lazy.rememberLazyListState
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.heading
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.text.style.TextAlign
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.state.Icon
import app.teleplay.core.text.t

/** "Who is watching?": a large avatar for the person and for each profile. */
@Composable
internal fun ProfilesView(view: PageView, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val (people, buttons) = view.page.rows
    val lines = view.controls(people).chunked(people.columns)
    val list = rememberLazyListState()
    val target = view.target(people)?.let { it / people.columns }
    LaunchedEffect(target) { if (target != null) list.scrollToPivot(target, pivot = 0.1f) }
    Column(
        modifier.fillMaxSize().background(Brush.verticalGradient(listOf(Colors.surface, Colors.background)))
            .windowInsetsPadding(WindowInsets.safeDrawing).padding(sizes.margin, sizes.topMargin),
        Arrangement.spacedBy(16.dp, Alignment.CenterVertically),
        Alignment.CenterHorizontally,
    ) {
        Label(view.page.title.orEmpty(), Modifier.semantics { heading() }, if (sizes.isTv) 40.sp else 28.sp, bold = true, align = TextAlign.Center)
        LazyColumn(Modifier.weight(1f, fill = false).fillMaxWidth(), list, horizontalAlignment = Alignment.CenterHorizontally) {
            items(lines.size) { line -> Row { lines[line].forEach { Avatar(it, avatarColors[it.index % avatarColors.size]) } } }
        }
        Row { view.controls(buttons).forEach { Button(it) } }
        Label(view.page.text.orEmpty(), size = sizes.small, color = Colors.muted, align = TextAlign.Center)
    }
}

private val avatarColors = listOf(
    listOf(Color(0xFFFFC877), Color(0xFFF2803B)),
    listOf(Color(0xFF7FE3D2), Color(0xFF2BA3B8)),
    listOf(Color(0xFFFFA9C6), Color(0xFFE5608F)),
    listOf(Color(0xFFB9B0FF), Color(0xFF7C7BF0)),
    listOf(Color(0xFFC4EB84), Color(0xFF58B368)),
    listOf(Color(0xFF9AD4FF), Color(0xFF4C92EE)),
)

@Composable
private fun Avatar(control: Control, colors: List<Color>) {
    val sizes = LocalSizes.current
    val item = control.item
    val size = if (sizes.isTv) 136.dp else 116.dp
    val initial = item.title.trim().let { it.take(if (it.firstOrNull()?.isHighSurrogate() == true) 2 else 1) }.uppercase()
    Column(Modifier.width(size + 36.dp).touchable(control).padding(vertical = 14.dp), horizontalAlignment = Alignment.CenterHorizontally) {
        Box(Modifier.size(size)) {
            Box(
                Modifier.fillMaxSize().focusMark(control.focused, CircleShape, 1.1f).padding(2.dp).background(Brush.linearGradient(colors), CircleShape),
                Alignment.Center,
            ) { Label(initial, Modifier.clearAndSetSemantics {}, (size.value * 0.42f).sp, Colors.onAccent, bold = true, maxLines = 1) }
            if (Icon.Lock in item.marks) {
                val badge = Modifier.align(Alignment.BottomEnd).padding(4.dp).background(Colors.raised, CircleShape).padding(8.dp)
                Symbol(Icon.Lock, badge.semantics { contentDescription = t("Needs the PIN") }, size = 20.dp)
            }
        }
        val color = if (control.focused || !sizes.isTv) Colors.text else Colors.muted
        Label(item.title, Modifier.padding(top = 14.dp), sizes.heading, color, bold = true, maxLines = 1)
        Label(item.detail.orEmpty(), size = sizes.small, color = Colors.muted, maxLines = 1)
    }
}
