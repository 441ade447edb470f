package app.teleplay.ui

import androidx.compose.animation.core.animateFloatAsState
import androidx.compose.foundation.Canvas
import androidx.compose.foundation.Image
import androidx.compose.foundation.background
import androidx.compose.foundation.border
import androidx.compose.foundation.gestures.awaitEachGesture
import androidx.compose.foundation.gestures.awaitFirstDown
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.aspectRatio
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.height
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.widthIn
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.remember
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.alpha
import androidx.compose.ui.draw.clip
import androidx.compose.ui.geometry.CornerRadius
import androidx.compose.ui.geometry.Offset
import androidx.compose.ui.geometry.Size
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.decodeToImageBitmap
import androidx.compose.ui.graphics.drawscope.DrawScope
import androidx.compose.ui.input.pointer.pointerInput
import androidx.compose.ui.layout.layout
import androidx.compose.ui.semantics.ProgressBarRangeInfo
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.progressBarRangeInfo
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.semantics.setProgress
import androidx.compose.ui.unit.Constraints
import androidx.compose.ui.unit.dp
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.formatTime
import app.teleplay.core.text.t
import kotlin.math.abs
import kotlin.math.roundToInt

/** The colour of the parts that the server has at home. */
internal val cachedColor = Color(0xFF6FDC9C)

/** The position in the file, with its chapters and its cached parts. A finger can tap it or drag it. */
@Composable
internal fun Timeline(playback: Playback, focused: Boolean, modifier: Modifier = Modifier) {
    val duration = playback.durationMs.coerceAtLeast(1)
    val active by animateFloatAsState(if (focused || playback.seek != null) 1f else 0f)
    Row(modifier, Arrangement.spacedBy(16.dp), Alignment.CenterVertically) {
        Time(formatTime(playback.shownMs), formatTime(duration))
        Box(Modifier.weight(1f)) {
            Canvas(Modifier.fillMaxWidth().height(if (LocalSizes.current.isTv) 28.dp else 44.dp).seekable(playback, duration).holdsFocus(focused)) {
                drawBar(playback, duration, thickness = (4 + 2 * active).dp.toPx())
                val position = Offset(size.width * (playback.shownMs.toFloat() / duration).coerceIn(0f, 1f), center.y)
                drawCircle(if (focused) Colors.focus else Colors.accent, (6 + 4 * active).dp.toPx(), position)
            }
            if (playback.seek != null) SeekTarget(playback, Modifier.above(playback.shownMs.toFloat() / duration))
        }
        if (playback.durationMs > 0) Time("−" + formatTime(duration - playback.shownMs), "−" + formatTime(duration))
    }
}

/** A time that is as wide as the [longest], so that the bar does not move. */
@Composable
private fun Time(text: String, longest: String) = Box(contentAlignment = Alignment.Center) {
    Label(longest, Modifier.alpha(0f).clearAndSetSemantics {}, maxLines = 1)
    Label(text, maxLines = 1)
}

private fun DrawScope.drawBar(playback: Playback, duration: Long, thickness: Float) {
    fun x(ms: Long) = size.width * (ms.toFloat() / duration).coerceIn(0f, 1f)
    fun line(color: Color, from: Float, to: Float, top: Float, height: Float) {
        if (to > from) drawRoundRect(color, Offset(from, top), Size(to - from, height), CornerRadius(height / 2))
    }
    val top = center.y - thickness / 2
    val starts = (listOf(0L) + playback.chapters.map { it.startMs }.filter { it in 1..<duration }).map(::x)
    for ((index, from) in starts.withIndex()) {
        val to = starts.getOrNull(index + 1)?.let { maxOf(it - 3.dp.toPx(), (from + it) / 2) } ?: size.width
        line(Color(0x48FFFFFF), from, to, top, thickness)
        line(Color(0x60FFFFFF), from, minOf(to, x(playback.bufferedMs)), top, thickness)
        line(Colors.accent, from, minOf(to, x(playback.shownMs)), top, thickness)
    }
    for (part in playback.cached) {
        val from = size.width * part.start
        line(cachedColor, from, maxOf(size.width * part.endInclusive, from + 2.dp.toPx()), top + thickness + 3.dp.toPx(), 2.dp.toPx())
    }
}

@Composable
private fun Modifier.seekable(playback: Playback, duration: Long): Modifier {
    val platform = LocalPlatform.current
    val atHome = playback.cached.sumOf { (it.endInclusive - it.start).toDouble() }
    return pointerInput(duration) {
        awaitEachGesture {
            var finger = awaitFirstDown()
            fun position() = (finger.position.x / size.width * duration).toLong().coerceIn(0, duration)
            try {
                while (finger.pressed) {
                    finger.consume()
                    platform.send(PlayerEvent.Scrub(position()))
                    finger = awaitPointerEvent().changes.first()
                }
                finger.consume()
            } finally {
                platform.send(PlayerEvent.CommitSeek)
            }
        }
    }.semantics {
        contentDescription = if (atHome > 0) t("Position, {percent} % at home", "percent" to (100 * atHome).roundToInt()) else t("Position")
        progressBarRangeInfo = ProgressBarRangeInfo(playback.shownMs / 1_000f, 0f..duration / 1_000f)
        setProgress {
            platform.send(PlayerEvent.SeekTo((it * 1_000).toLong()))
            true
        }
    }
}

/** Takes no room, and stands above the [part] of its parent's width, as far as it fits. */
private fun Modifier.above(part: Float) = this.layout { measurable, constraints ->
    val content = measurable.measure(Constraints(maxWidth = constraints.maxWidth))
    val x = (constraints.maxWidth * part - content.width / 2).roundToInt().coerceIn(0, constraints.maxWidth - content.width)
    layout(0, 0) { content.place(x, -content.height - 2.dp.roundToPx()) }
}

/** The picture, the time and the chapter to which a seek leads. */
@Composable
private fun SeekTarget(playback: Playback, modifier: Modifier) {
    val seek = playback.seek ?: return
    val width = if (LocalSizes.current.isTv) 256.dp else 176.dp
    val picture = remember(playback.preview) { playback.preview?.let { runCatching { it.decodeToImageBitmap() }.getOrNull() } }?.takeIf { seek.showsPreview }
    val card = modifier.border(1.5.dp, Color(0x60FFFFFF), corners).clip(corners).background(Color(0xFF101218))
    Column(card.widthIn(max = width), horizontalAlignment = Alignment.CenterHorizontally) {
        picture?.let { Image(it, null, Modifier.width(width).aspectRatio(maxOf(it.width.toFloat() / it.height, 4f / 3))) }
        Column(Modifier.padding(14.dp, 6.dp), horizontalAlignment = Alignment.CenterHorizontally) {
            Row(horizontalArrangement = Arrangement.spacedBy(10.dp)) {
                Label(formatTime(seek.targetMs), bold = true)
                Label((if (seek.targetMs < seek.originMs) "−" else "+") + formatTime(abs(seek.targetMs - seek.originMs)), color = Colors.accent)
            }
            playback.chapterAt(seek.targetMs)?.title?.let { Label(it, size = LocalSizes.current.small, color = Colors.muted, maxLines = 1) }
        }
    }
}
