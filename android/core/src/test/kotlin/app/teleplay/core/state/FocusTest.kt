package app.teleplay.core.state

import app.teleplay.core.api.Content
import app.teleplay.core.api.Folder
import app.teleplay.core.api.Query
import app.teleplay.core.player.Failure
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.photo
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.sampleSeries
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import kotlin.random.Random

class FocusTest {
    @TestFactory
    fun `TV1, TV4 - the D-pad on Home`() = table(
        "" to "Film 1",
        "Left" to "Film 1",
        "Right Right Right" to "Film 2",
        "Down" to "Harbour · S1 E2",
        "Down Down Right Right" to "Film 5",
        "Down Down Right Right Up Up" to "Film 1",
        "Down Down Right Right Up Down" to "Film 5",
        "Right Down Up" to "Film 2",
        "Down Down Down" to "Holidays",
        "Down Down Down Down" to "Films",
        "Down Down Down Down Down Down Down" to "Film 9",
        "Up" to "Home",
        "Up Up Right" to "Lists",
        "Right Up Right Down" to "Film 2",
        "Down Down Right Menu" to "Play",
        "Down Down Right Menu Down Back" to "Film 4",
        "Down Down Right Ok Back" to "Film 4",
        "Back" to "Leave",
        "Right Back Back" to "Film 2",
        "Search" to "a",
    ) { keys, focused -> assertEquals(focused, Driver().press(keys).focused) }

    @TestFactory
    fun `TV1 - the D-pad in a grid of four columns with two folders and ten files`() = table(
        "" to "A",
        "Right Right" to "B",
        "Down" to "Film 1",
        "Down Right Right Right Right" to "Film 4",
        "Down Down Left" to "Film 5",
        "Down Right Right Right Down Down" to "Film 10",
        "Down Down Down Down" to "Film 9",
        "Down Right Right Up Down" to "Film 3",
        "Up" to "Name",
        "Up Up" to "Library",
    ) { keys, focused ->
        val driver = Driver { if (it is Query.Children) Content(folders = listOf(Folder(1, "A"), Folder(2, "B"))) else Content((1..10).map { id -> film(id) }) }
        assertEquals(focused, driver.open(FolderScreen(Folder(9, "Films"))).press(keys).focused)
    }

    @TestFactory
    fun `TV1 - after a refresh the focus stays on Film 5 or goes to its neighbour`() = table(
        "20 21 3 4 5 6" to "Film 5",
        "5" to "Film 5",
        "3 4 6 7" to "Film 6",
        "3 4" to "Film 4",
        "" to "Holidays",
    ) { ids, focused ->
        val recent = ids.split(' ').mapNotNull { it.toIntOrNull() }.map { film(it) }
        assertEquals(focused, Driver().press("Down Down Right Right").answer(Query.Home, sampleHome.copy(recent = recent)).focused)
    }

    @Test
    fun `TV1 - the first focus waits for the content, unless the user has moved it`() {
        assertEquals("Home", Driver { null }.focused)
        assertEquals("Film 1", Driver { null }.answer(Query.Home, sampleHome).focused)
        assertEquals("Lists", Driver { null }.press("Right").answer(Query.Home, sampleHome).focused)
    }

    @Test
    fun `TV2 - Back leaves three folders one by one, returns to each card, and asks before it leaves the app`() {
        val driver = Driver { query ->
            if (query is Query.Children) Content(folders = (1..3).map { (query.folder * 10 + it).let { id -> Folder(id, "Folder $id") } }) else Content()
        }
        driver.press("Right Right Ok Right Ok Right Right Ok Ok")
        assertEquals("Folder 231", driver.state.page.title)
        assertEquals(listOf("Folder 231", "Folder 23", "Folder 2", "Library", "Leave"), List(5) { driver.press("Back").focused })
        assertFalse(DeviceEffect.Exit in driver.effects)
        assertTrue(DeviceEffect.Exit in driver.press("Ok").effects)
    }

    @TestFactory
    fun `TV1 - the focus is on an item after each of 20,000 random events`() = table("television" to true, "phone" to false) { _, isTv ->
        val random = Random(7)
        val everything = sampleHome.copy(files = listOf(film(1), song(2), photo(3), episode(1)), total = 4, series = listOf(sampleSeries))
        fun start() = Driver(isTv) { listOf(everything, everything, everything, Content(), null).random(random) }
        var driver = start()
        val screens = HashSet<String?>()
        repeat(20_000) {
            driver.now += random.nextLong(3_000)
            val open = driver.state.playback?.file
            when (random.nextInt(20)) {
                0 -> driver.send(LibraryEvent.Refresh)
                1 -> driver.wait(random.nextLong(12_000))
                2, 3 -> if (open != null) driver.send(PlayerEvent.NextFound(open.id, episode(3))).load()
                4 -> if (open != null) driver.status(open.durationMs, Phase.Ended)
                5 -> if (open != null) driver.send(PlayerEvent.Failed(open.id, listOf(Failure.Network, Failure.Unreadable).random(random)))
                6 -> driver.send(AppEvent.Pressed(Key.entries.random(random)))
                else -> driver.press(listOf("Left", "Right", "Up", "Down", "Down", "Ok", "Ok", "Back", "Menu").random(random))
            }
            screens += driver.state.top.screen::class.simpleName
            if (driver.state.account == null) driver = start()
        }
        assertTrue(screens.size >= 15, "only $screens were reached")
    }

    @Test
    fun `TV2 - a held arrow moves at most eight times a second`() {
        val filter = KeyFilter()
        assertEquals(8, (0L until 1_000 step 25).count { filter.down(Key.Right, repeated = it > 0, it) != null })
        assertNull(filter.down(Key.PlayPause, repeated = true, 5_000))
    }

    @TestFactory
    fun `TV2 - OK is pressed at 0, repeats, and is released at the last time`() = table(
        "100" to listOf(Key.Ok),
        "400 450" to listOf(Key.Ok),
        "400 500 550 900" to listOf(Key.Menu),
        "700" to listOf(Key.Menu),
    ) { times, expected ->
        val filter = KeyFilter()
        val all = listOf(0L) + times.split(' ').map { it.toLong() }
        assertEquals(expected, (all.dropLast(1).map { filter.down(Key.Ok, it > 0, it) } + filter.up(Key.Ok, all.last())).filterNotNull())
    }
}
