package app.teleplay.core.run

import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.Problem
import app.teleplay.core.player.Keyframes
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.Event
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.launch
import kotlinx.coroutines.test.TestScope
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

/** A film of 6,000 seconds, and a server that responds after 100 ms. */
private class Watching(scope: TestScope, respond: (String) -> String) {
    val driver = Driver().play(film(1))
    val requests = ArrayList<String>()
    var keyframeRequests = 0
    private val state = MutableStateFlow(driver.state)

    init {
        suspend fun fetch(path: String): ByteArray {
            if (path.endsWith("keyframes")) keyframeRequests++ else requests += path.removePrefix("/api/files/1/")
            delay(100)
            return respond(path.substringAfterLast('/')).encodeToByteArray()
        }
        scope.backgroundScope.launch { TimelineLoader(state, ::fetch, ::send).run() }
    }

    fun send(event: Event) {
        state.value = driver.send(event).state
    }

    /** Returns the preview after [waitMs]. */
    suspend fun scrub(second: Int, waitMs: Long): String? {
        send(PlayerEvent.Scrub(second * 1_000L))
        delay(waitMs)
        return driver.playback.preview?.decodeToString()
    }
}

class TimelineLoaderTest {
    @Test
    fun `cached parts are asked for only while the controls are shown`() = runTest {
        val watching = Watching(this) { """{"size":1000,"ranges":[{"start":0,"end":250},{"start":500,"end":1000}],"telegram":true,"rate":0}""" }
        delay(10_000)
        assertEquals(0, watching.requests.size)
        watching.send(PlayerEvent.ShowControls(true))
        delay(4_000)
        watching.send(PlayerEvent.ShowControls(false))
        delay(60_000)
        assertEquals(listOf("cached", "cached"), watching.requests)
        assertEquals(listOf(0f..0.25f, 0.5f..1f), watching.driver.playback.cached)
    }

    @Test
    fun `keyframes are loaded once, and count when the cached parts are known`() = runTest {
        val watching = Watching(this) { if (it == "cached") """{"size":1000,"ranges":[]}""" else """{"times":[5.1],"offsets":[70]}""" }
        delay(1_000)
        assertEquals(null, watching.driver.playback.keyframes)
        for (event in listOf(PlayerEvent.ShowControls(true), PlayerEvent.Play(film(1), 0))) {
            watching.send(event)
            delay(1_000)
            assertEquals(Keyframes(listOf(5.1), listOf(70L)) to 1, watching.driver.playback.keyframes to watching.keyframeRequests)
        }
    }

    @Test
    fun `a stalled film with a smaller version asks for Telegram's rate`() = runTest {
        val watching = Watching(this) { """{"size":1000,"ranges":[],"telegram":true,"rate":70}""" }
        watching.send(PlayerEvent.VersionsFound(1, listOf(FileVersion(film(2), smaller = true))))
        watching.send(PlayerEvent.Status(1, Phase.Buffering, 9_000, 0))
        delay(1_000)
        assertEquals(70, watching.driver.playback.telegramRate)
    }

    @Test
    fun `previews are loaded one at a time and once, and a part that is not cached has none`() = runTest {
        val watching = Watching(this) { if (it == "5000") "" else "picture $it" }
        for (second in listOf(105, 200, 300)) watching.scrub(second, waitMs = 10)
        val shown = listOf(415, 119, 5_000).map { watching.scrub(it, waitMs = 500) }
        assertEquals(listOf("picture 400", "picture 100", null), shown)
        assertEquals(listOf("previews/100", "previews/400", "previews/5000"), watching.requests.filter { it != "cached" })
    }

    @Test
    fun `a server that has nothing for the file is asked once, one that fails is asked again, and the user is told of neither`() = runTest {
        for ((problem, requests) in listOf(Problem(Problem.Kind.Gone, "No such file.") to 2, Problem.unreachable() to 6)) {
            val watching = Watching(this) { throw problem }
            assertEquals(listOf(null, null, null), listOf(100, 200, 300).map { watching.scrub(it, waitMs = 3_000) })
            assertEquals(Keyframes(), watching.driver.playback.keyframes)
            assertEquals(requests to null, watching.requests.size to watching.driver.state.notice)
        }
    }
}
