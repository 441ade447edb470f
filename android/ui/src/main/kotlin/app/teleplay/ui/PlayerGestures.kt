package app.teleplay.ui

import androidx.compose.foundation.gestures.awaitEachGesture
import androidx.compose.foundation.gestures.calculateZoom
import androidx.compose.foundation.gestures.detectDragGestures
import androidx.compose.foundation.gestures.detectTapGestures
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.rememberUpdatedState
import androidx.compose.ui.Modifier
import androidx.compose.ui.geometry.Offset
import androidx.compose.ui.geometry.toRect
import androidx.compose.ui.input.pointer.PointerEventPass
import androidx.compose.ui.input.pointer.PointerInputScope
import androidx.compose.ui.input.pointer.pointerInput
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.toSize
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Zoom
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import kotlin.math.abs

/** A slide over the whole width moves this far in the film. */
private const val SLIDE_MS = 120_000

/** A slide that begins this near to an edge is meant for the system. */
private val systemEdge = 32.dp

/**
 * A tap shows or hides the controls. A double tap at a side skips 10 seconds, and in the middle it pauses. A slide sideways seeks.
 * A slide up or down changes the brightness on the left half, and the volume on the right half. Two fingers zoom.
 */
@Composable
internal fun Modifier.playerGestures(playback: Playback, controlsShown: Boolean): Modifier {
    val platform = LocalPlatform.current
    val current by rememberUpdatedState(playback)
    val shown by rememberUpdatedState(controlsShown)
    return pointerInput(Unit) {
        detectTapGestures(
            onTap = { platform.send(PlayerEvent.ShowControls(!shown)) },
            onDoubleTap = {
                val third = (3 * it.x / size.width).toInt().coerceAtMost(2) - 1
                if (!current.locked) platform.send(if (third == 0) PlayerEvent.SetPlaying(!current.playing) else PlayerEvent.SeekBy(third * 10_000L))
            },
        )
    }.pointerInput(playback.locked) {
        if (!playback.locked) detectPinches { platform.send(PlayerEvent.SetZoom(if (it > 1) Zoom.Fill else Zoom.Fit)) }
    }.pointerInput(playback.locked) {
        if (playback.locked) return@pointerInput
        var sideways: Boolean? = null
        var target = 0L
        var fromEdge = false
        detectDragGestures(
            orientationLock = null,
            onDragStart = { down, _, _ ->
                fromEdge = down.position !in size.toSize().toRect().deflate(systemEdge.toPx())
                sideways = null
                target = current.positionMs
            },
            onDragEnd = { if (sideways == true) platform.send(PlayerEvent.CommitSeek) },
            onDragCancel = { platform.send(PlayerEvent.CancelSeek) },
        ) { finger, by ->
            if (fromEdge) return@detectDragGestures
            if (sideways == null && by != Offset.Zero) sideways = abs(by.x) > abs(by.y)
            target += (by.x / size.width * SLIDE_MS).toLong()
            val up = -by.y / size.height
            platform.send(
                when {
                    sideways == true -> PlayerEvent.Scrub(target)
                    finger.position.x < size.width / 2 -> AppEvent.Run(DeviceEffect.ChangeBrightness(up))
                    else -> AppEvent.Run(DeviceEffect.ChangeVolume(up))
                },
            )
        }
    }
}

/** Calls [onPinch] with the factor by which the distance of two fingers has changed. The other gestures do not get these fingers. */
private suspend fun PointerInputScope.detectPinches(onPinch: (Float) -> Unit) = awaitEachGesture {
    var factor = 1f
    do {
        val event = awaitPointerEvent(PointerEventPass.Initial)
        factor *= event.calculateZoom()
        if (event.changes.size > 1 || factor != 1f) event.changes.forEach { it.consume() }
    } while (event.changes.any { it.pressed })
    if (factor !in 0.9f..1.1f) onPinch(factor)
}
