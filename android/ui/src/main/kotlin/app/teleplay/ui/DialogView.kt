package app.teleplay.ui

import androidx.compose.animation.AnimatedVisibility
import androidx.compose.animation.EnterExitState
import androidx.compose.animation.EnterTransition
import androidx.compose.animation.ExitTransition
import androidx.compose.animation.core.MutableTransitionState
import androidx.compose.animation.core.animateFloat
import androidx.compose.animation.core.tween
import androidx.compose.animation.slideInHorizontally
import androidx.compose.animation.slideInVertically
import androidx.compose.animation.slideOutHorizontally
import androidx.compose.animation.slideOutVertically
import androidx.compose.foundation.background
import androidx.compose.foundation.gestures.detectTapGestures
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.shape.RoundedCornerShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.remember
import androidx.compose.runtime.saveable.SaveableStateHolder
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.drawBehind
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.input.pointer.pointerInput
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.semantics.paneTitle
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.IntOffset
import androidx.compose.ui.unit.dp
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.RowStyle

/** A panel that slides in at the side of a television, or at the bottom of a phone. A tap beside it closes it. [id] is that of its entry. */
@Composable
internal fun DialogView(view: PageView?, id: Int, positions: SaveableStateHolder) {
    val sizes = LocalSizes.current
    val platform = LocalPlatform.current
    // A closed dialog is drawn until it has left, but takes no input.
    val last = remember { arrayOfNulls<Pair<PageView, Int>>(1) }
    if (view != null) last[0] = view to id
    val (shown, shownId) = last[0] ?: return
    val open = view != null
    val state = remember { MutableTransitionState(false) }.apply { targetState = open }
    val slide = tween<IntOffset>(TRANSITION_MS)
    val side = if (isMirrored) -1 else 1
    val enter = if (sizes.isTv) slideInHorizontally(slide) { it * side } else slideInVertically(slide) { it }
    val exit = if (sizes.isTv) slideOutHorizontally(slide) { it * side } else slideOutVertically(slide) { it }
    AnimatedVisibility(state, enter = EnterTransition.None, exit = ExitTransition.None) {
        val shade by transition.animateFloat({ tween(TRANSITION_MS) }) { if (it == EnterExitState.Visible) 0.6f else 0f }
        val outside = if (open) Modifier.pointerInput(Unit) { detectTapGestures { platform.send(AppEvent.Close) } } else Modifier.clearAndSetSemantics {}
        Box(
            Modifier.fillMaxSize().drawBehind { drawRect(Color.Black, alpha = shade) }.then(outside).windowInsetsPadding(WindowInsets.safeDrawing),
            if (sizes.isTv) Alignment.CenterEnd else Alignment.BottomCenter,
        ) {
            Box(Modifier.animateEnterExit(enter, exit)) {
                positions.SaveableStateProvider(shownId) { Panel(if (open) shown else PageView(shown.page, shown.focus, shown = false)) }
                if (!open) Box(Modifier.matchParentSize().pointerInput(Unit) {})
            }
        }
    }
}

@Composable
private fun Panel(view: PageView) {
    val sizes = LocalSizes.current
    val places = view.page.rows.find { it.style == RowStyle.Places }
    val isWide = places?.items.orEmpty().any { it.title.length > 4 }
    Column(
        Modifier.padding(sizes.margin, sizes.topMargin).widthIn(max = if (isWide) 760.dp else 440.dp).fillMaxWidth()
            .background(Colors.surface, RoundedCornerShape(18.dp))
            .pointerInput(Unit) { detectTapGestures {} }
            .semantics { paneTitle = view.page.title.orEmpty() },
    ) {
        Column(Modifier.padding(start = 24.dp, top = 18.dp, end = 24.dp, bottom = 6.dp), Arrangement.spacedBy(4.dp)) {
            Label(view.page.title.orEmpty(), size = sizes.heading, bold = true, maxLines = 3)
            view.page.text?.let { Label(it, size = sizes.small, color = Colors.muted, maxLines = if (sizes.isTv) 16 else 10) }
        }
        PageList(view, view.page.rows, margin = if (places == null) 8.dp else 16.dp, bottom = 12.dp)
    }
}
