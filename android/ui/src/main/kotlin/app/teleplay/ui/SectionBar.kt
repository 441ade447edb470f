package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.gestures.awaitEachGesture
import androidx.compose.foundation.gestures.awaitFirstDown
import androidx.compose.foundation.gestures.drag
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.fillMaxHeight
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.offset
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.wrapContentSize
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.remember
import androidx.compose.runtime.rememberUpdatedState
import androidx.compose.runtime.setValue
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.input.pointer.PointerInputChange
import androidx.compose.ui.input.pointer.pointerInput
import androidx.compose.ui.platform.LocalDensity
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.api.numberAt
import app.teleplay.core.state.PageRow
import kotlin.math.abs

internal val sectionBarWidth = 30.dp
private val thumbHeight = 44.dp
private val toolsHeight = 62.dp

/**
 * The labels of the sections of [row], and a scrollbar for its whole length, at the edge where lines end. A finger taps them or slides over them.
 * [place] returns the index of the item that is shown. Keys and screen readers use the wall's dialog instead.
 */
@Composable
internal fun SectionBar(row: PageRow, place: () -> Int, modifier: Modifier = Modifier, scrollTo: (Int) -> Unit) = BoxWithConstraints(
    modifier.padding(top = if (LocalSizes.current.isTv) 8.dp else toolsHeight, bottom = LocalSizes.current.topMargin).clearAndSetSemantics {
    },
) {
    val sections = row.sections
    var touched by remember { mutableStateOf<Int?>(null) }
    val index = (touched ?: place()).coerceIn(row.items.indices)
    val current = sections.numberAt(index)
    val travel = maxHeight - thumbHeight
    val slots = (maxHeight / (16.dp * LocalDensity.current.fontScale)).toInt().coerceAtLeast(2).coerceAtMost(sections.size)
    val shown = if (LocalSizes.current.isTv) sectionsAround(sections.size, slots, current) else spreadSections(sections.size, slots, current)
    fun go(to: Int?) {
        touched = to
        to?.let(scrollTo)
    }
    Row(Modifier.align(Alignment.CenterEnd), verticalAlignment = Alignment.CenterVertically) {
        if (sections.isNotEmpty()) {
            // A tap leads to the label under it. A slide also passes the sections for whose labels there is no room.
            val finger = Modifier.followsFinger { part, slides ->
                go(part?.let { sections[if (slides) (it * sections.size).toInt() else shown[(it * slots).toInt()]].offset })
            }
            Column(Modifier.size(sectionBarWidth, 32.dp * slots).then(finger)) {
                shown.forEach { SectionLabel(sections[it].label, it == current, Modifier.weight(1f).fillMaxWidth()) }
            }
        }
        Box(Modifier.width(14.dp).fillMaxHeight().followsFinger(onlySlides = true) { part, _ -> go(part?.let { (it * row.items.size).toInt() }) }) {
            Box(Modifier.padding(start = 3.dp).width(4.dp).fillMaxHeight().background(Colors.surface, CircleShape))
            val top = travel * index / row.items.lastIndex.coerceAtLeast(1)
            Box(Modifier.offset(3.dp, top).size(4.dp, thumbHeight).background(if (touched == null) Colors.muted else Colors.accent, CircleShape))
        }
    }
    if (touched != null && sections.isNotEmpty()) {
        val bubble = Modifier.align(Alignment.Center).background(Colors.accent, corners).padding(28.dp, 18.dp)
        Label(sections[current].label, bubble, LocalSizes.current.display, Colors.onAccent, bold = true)
    }
}

private fun sectionsAround(count: Int, slots: Int, current: Int) = List(slots) { it + (current - slots / 2).coerceIn(0, count - slots) }

/** Spreads [slots] of [count] sections evenly. The [current] one takes the nearest slot. */
private fun spreadSections(count: Int, slots: Int, current: Int): List<Int> {
    val even = List(slots) { it * (count - 1) / (slots - 1).coerceAtLeast(1) }
    val nearest = even.minByOrNull { abs(it - current) }
    return even.map { if (it == nearest) current else it }
}

@Composable
private fun SectionLabel(text: String, isCurrent: Boolean, modifier: Modifier) = Box(modifier, Alignment.Center) {
    val size = if (text.length > 3) 10.sp else 12.sp
    Label(text, Modifier.wrapContentSize(unbounded = true), size, if (isCurrent) Colors.accent else Colors.muted, bold = isCurrent, maxLines = 1)
}

/** Reports the place of a finger as a part of the height, from 0 to below 1, and null when it is lifted. */
@Composable
private fun Modifier.followsFinger(onlySlides: Boolean = false, report: (part: Float?, slides: Boolean) -> Unit): Modifier {
    val latest by rememberUpdatedState(report)
    return pointerInput(onlySlides) {
        awaitEachGesture {
            fun partOf(change: PointerInputChange) = (change.position.y / size.height).coerceIn(0f, 0.99999f)
            val down = awaitFirstDown()
            var slides = false
            if (!onlySlides) latest(partOf(down), false)
            drag(down.id) {
                slides = slides || abs(it.position.y - down.position.y) > viewConfiguration.touchSlop
                if (slides) latest(partOf(it), true)
                it.consume()
            }
            latest(null, false)
        }
    }
}
