package app.teleplay.desktop

import androidx.compose.ui.ImageComposeScene
import androidx.compose.ui.graphics.ImageBitmap
import androidx.compose.ui.unit.Density
import androidx.compose.ui.unit.IntSize
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Query
import app.teleplay.core.api.Session
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.icon
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Key
import app.teleplay.core.state.step
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.WAIT_LIMIT_MS
import app.teleplay.core.testing.film
import app.teleplay.core.testing.landscape
import app.teleplay.ui.Platform
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.mapNotNull
import kotlinx.coroutines.job
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import java.io.File

/** Uses the preview with `teleplay demo`, and draws into `target/screens/`. */
class PreviewTest {
    @TempDir
    lateinit var directory: File

    private class Session(val preview: Preview, scope: CoroutineScope) : Platform by preview {
        private val loading = MutableStateFlow(0)
        private var loaded = 0
        private var nanos = 0L
        val scene =
            ImageComposeScene(if (preview.isTv) 1920 else 822, if (preview.isTv) 1080 else 1782, Density(2f), scope.coroutineContext) { preview.Content(this) }

        override suspend fun picture(picture: Picture, size: IntSize): ImageBitmap? = try {
            loading.value++
            preview.picture(picture, size)?.also { loaded++ }
        } finally {
            loading.value--
        }

        suspend fun <T : Any> await(what: (AppState) -> T?): T = preview.app.state.mapNotNull(what).first()

        suspend fun press(vararg keys: Key) {
            keys.forEach { send(AppEvent.Pressed(it)) }
            yield()
        }

        suspend fun draw(name: String) {
            await { state -> state.takeIf { state.queries.all { state.answers[it]?.version == state.version } } }
            repeat(6) {
                nanos += 500_000_000
                scene.render(nanos).close()
                yield()
                loading.first { it == 0 }
            }
            assertTrue(loaded > 0, "no thumbnail was loaded")
            File("target/screens").apply { mkdirs() }.resolve("$name.png").writeBytes(checkNotNull(scene.render(nanos).encodeToData()).bytes)
        }
    }

    private suspend fun CoroutineScope.use(demo: Demo, isTv: Boolean, steps: suspend Session.() -> Unit) {
        val scope = CoroutineScope(coroutineContext + SupervisorJob(coroutineContext.job))
        val session = Session(Preview(isTv, demo.origin, directory, scope), scope)
        try {
            session.steps()
        } finally {
            session.scene.close()
            scope.coroutineContext.job.cancelAndJoin()
        }
    }

    @Test
    fun `a new user logs in with the remote control, starts three films, and finds them on Home and on a phone`(): Unit = runBlocking(Dispatchers.Main) {
        Demo().use { demo ->
            withTimeout(WAIT_LIMIT_MS) {
                val names = listOf("Winter Garden (2022)", "Paper Mountains (2018)", "Night Train (2020)", "Northern Passage (2021)", "The Lighthouse (2019)") +
                    listOf("Harbour S01E01 Low Tide", "Harbour S01E02 The Ferry")
                names.forEachIndexed { index, name ->
                    demo.sendFile("$name.mkv", ByteArray(1_000), "video", 7_200 - index * 700, landscape(index, width = 320))
                }
                use(demo, isTv = true) {
                    await { it.focusedItem?.takeIf { item -> item.icon == Icon.Server } }
                    press(Key.Ok)
                    demo.confirm(await { ((it.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code })
                    val films = await { it.content(Query.Home)?.recent?.take(5)?.takeIf { all -> all.all { file -> file.thumbnailUrl != null } } }
                    for ((index, film) in films.drop(2).withIndex()) {
                        send(PlayerEvent.Play(film, film.durationMs / (index + 2)))
                        await { it.playback?.takeIf { playback -> playback.file.id == film.id && playback.phase == Phase.Ready } }
                    }
                    press(Key.Pause, Key.Down)
                    draw("tv-player")
                    press(Key.Back, Key.Back)
                    await { it.content(Query.Home)?.takeIf { home -> home.continueWatching.size == 3 } }
                    draw("tv-home")
                }
                use(demo, isTv = false) {
                    assertEquals(3, await { it.content(Query.Home) }.continueWatching.size)
                    draw("phone-home")
                }
            }
        }
    }
}
