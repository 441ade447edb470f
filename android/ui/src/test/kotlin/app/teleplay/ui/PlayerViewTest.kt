package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.size
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.toArgb
import androidx.compose.ui.unit.dp
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Tracks
import app.teleplay.core.player.Zoom
import app.teleplay.core.state.Effect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.landscape
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import java.io.File

class PlayerViewTest {
    private val devices = arrayOf("tv" to true, "phone" to false)

    private fun playing(isTv: Boolean) = Driver(isTv).play(episode(2), 700_000).send(
        PlayerEvent.TracksFound(102, Tracks(chapters = listOf(Chapter(0, "Arrival"), Chapter(800_000, "The storm"), Chapter(2_500_000, "Credits")))),
        PlayerEvent.NextFound(102, episode(3)),
    )

    private fun IntArray.placesOf(color: Color) = color.toArgb().let { argb -> indices.filter { this[it] == argb } }

    @TestFactory
    fun `subtitles move above the controls, and their shade does not darken them`() = table(*devices) { _, isTv ->
        onScene(playing(isTv)) { scene ->
            scene.subtitles =
                { Box(Modifier.fillMaxSize().padding(it), Alignment.BottomCenter) { Box(Modifier.size(300.dp, 70.dp).background(Color.Magenta)) } }
            val alone = scene.draw().pixels().placesOf(Color.Magenta)
            scene.send(PlayerEvent.SetPlaying(false))
            val paused = scene.draw().pixels()
            assertEquals(600 * 140 to 600 * 140, alone.size to paused.placesOf(Color.Magenta).size)
            assertTrue(paused.placesOf(Color.Magenta).last() < paused.placesOf(Colors.accent).first(), "the subtitles end above the timeline")
            scene.send(PlayerEvent.Scrub(1_500_000))
            assertEquals(0, scene.draw().pixels().placesOf(Color.Magenta).size, "a preview does not cut through them")
        }
    }

    @TestFactory
    fun `the timeline shows the cached parts and the preview of a seek`() = table(*devices) { device, isTv ->
        onScene(playing(isTv).send(PlayerEvent.Scrub(1_500_000))) { scene ->
            val plain = scene.draw().pixels()
            fun cachedPixels(vararg parts: ClosedFloatingPointRange<Float>) =
                scene.apply { send(PlayerEvent.CachedFound(102, parts.toList())) }.draw().pixels().placesOf(cachedColor).size
            scene.send(PlayerEvent.PreviewFound(102, "no picture".encodeToByteArray()))
            assertTrue(plain.contentEquals(scene.draw().pixels()), "a damaged preview is left out")
            assertEquals(0.7, cachedPixels(0f..0.6f, 0.9f..1f).toDouble() / cachedPixels(0f..1f), 0.03)

            scene.send(PlayerEvent.CachedFound(102, listOf(0f..0.64f, 0.9f..1f)))
            scene.send(PlayerEvent.PreviewFound(102, landscape(4)))
            val picture = scene.draw()
            File("target/screens").apply { mkdirs() }.resolve("$device-player-preview.png").writeBytes(checkNotNull(picture.encodeToData()).bytes)
            val changed = picture.pixels().withIndex().count { it.value != plain[it.index] }
            assertTrue(changed > 60_000, "$changed pixels show the preview")
        }
    }

    @Test
    fun `two fingers zoom the picture and do nothing else, unless the player is locked`() = onScene(playing(isTv = false)) { scene ->
        fun zoomAfter(vararg distances: Float): Zoom {
            scene.draw()
            scene.pinch(*distances)
            return scene.driver.playback.zoom
        }
        assertEquals(listOf(Zoom.Fill, Zoom.Fit), listOf(zoomAfter(0.2f, 0.4f, 0.6f), zoomAfter(0.6f, 0.4f, 0.2f)))
        assertEquals(emptyList<Effect>(), scene.driver.effects)
        scene.send(PlayerEvent.Lock(true))
        assertEquals(Zoom.Fit, zoomAfter(0.2f, 0.4f, 0.6f))
    }

    @Test
    fun `a phone pauses and jumps with buttons in the middle, and leaves slides from its edges to the system`() = onScene(playing(isTv = false)) { scene ->
        scene.draw()
        scene.touch(0.02f to 0.5f, 0.3f to 0.5f, 0.6f to 0.5f)
        scene.touch(0.3f to 0.99f, 0.3f to 0.7f, 0.3f to 0.5f)
        assertEquals(emptyList<Effect>(), scene.driver.effects)
        scene.send(PlayerEvent.ShowControls(true))
        scene.draw()
        scene.touch(0.5f to 0.5f)
        scene.touch(0.75f to 0.5f)
        assertEquals(false to 710_000L, scene.driver.playback.run { playing to shownMs })
    }
}
