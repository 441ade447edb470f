package app.teleplay.ui

import androidx.compose.foundation.Canvas
import androidx.compose.foundation.gestures.awaitEachGesture
import androidx.compose.foundation.gestures.awaitFirstDown
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.height
import androidx.compose.runtime.Composable
import androidx.compose.ui.Modifier
import androidx.compose.ui.geometry.Offset
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.StrokeCap
import androidx.compose.ui.input.pointer.pointerInput
import androidx.compose.ui.semantics.ProgressBarRangeInfo
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.progressBarRangeInfo
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.semantics.setProgress
import androidx.compose.ui.unit.dp
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.formatTime
import kotlin.math.abs

/** The position in the file with the chapters. A finger can tap it or drag it. */
@Composable
internal fun Timeline(playback: Playback, focused: Boolean, modifier: Modifier = Modifier) {
    val platform = LocalPlatform.current
    val duration = playback.durationMs.coerceAtLeast(1)
    val touch = Modifier
        .pointerInput(duration) {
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
        }
        .semantics {
            contentDescription = "Position"
            progressBarRangeInfo = ProgressBarRangeInfo(playback.shownMs / 1_000f, 0f..duration / 1_000f)
            setProgress {
                platform.send(PlayerEvent.SeekTo((it * 1_000).toLong()))
                true
            }
        }
    Column(modifier) {
        Row {
            val jump = playback.seek?.let { (if (it.targetMs < it.originMs) "−" else "+") + formatTime(abs(it.targetMs - it.originMs)) }
            val text = listOfNotNull(formatTime(playback.shownMs), jump, playback.chapterAt(playback.shownMs)?.title).joinToString("   ")
            Label(text, Modifier.weight(1f), color = if (jump == null) Colors.text else Colors.accent, bold = jump != null, maxLines = 1)
            if (playback.durationMs > 0) Label(formatTime(duration), color = Colors.muted)
        }
        Canvas(Modifier.fillMaxWidth().height(if (LocalSizes.current.isTv) 28.dp else 48.dp).then(touch)) {
            fun at(ms: Long) = Offset(size.width * (ms.toFloat() / duration).coerceIn(0f, 1f), center.y)
            val thickness = (if (focused) 7.dp else 4.dp).toPx()
            drawLine(Color(0x50FFFFFF), at(0), at(duration), thickness, StrokeCap.Round)
            drawLine(Color(0x60FFFFFF), at(0), at(playback.bufferedMs), thickness, StrokeCap.Round)
            drawLine(Colors.accent, at(0), at(playback.shownMs), thickness, StrokeCap.Round)
            playback.chapters.drop(1).forEach { drawLine(Color.Black, at(it.startMs), at(it.startMs) + Offset(3.dp.toPx(), 0f), thickness) }
            if (focused) drawCircle(Colors.focus, 12.dp.toPx(), at(playback.shownMs))
            drawCircle(Colors.accent, 7.dp.toPx(), at(playback.shownMs))
        }
    }
}
