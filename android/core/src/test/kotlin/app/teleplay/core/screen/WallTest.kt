package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.Query
import app.teleplay.core.api.Section
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.WorkOrder
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Key
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.reduce
import app.teleplay.core.store.Account
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.LATIN
import app.teleplay.core.testing.LargeLibrary
import app.teleplay.core.testing.filmWork
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class WallTest {
    private fun AppState.pressed(key: Key) = reduce(this, AppEvent.Pressed(key), now).state

    /** Returns the fewest arrows that lead to each of the [wanted] items of the row with the focus, and the state there. */
    private fun ways(start: AppState, wanted: IntRange): Map<Int, Pair<Int, AppState>> {
        val found = hashMapOf(start.top.focus.index to (0 to start))
        val open = ArrayDeque(found.values)
        while (!wanted.all { it in found }) {
            val (presses, state) = open.removeFirst()
            for (key in listOf(Key.Down, Key.Right, Key.Left, Key.Up)) {
                val next = state.pressed(key)
                val focus = next.top.focus
                val isNew = next.top.id == start.top.id && focus.row == start.top.focus.row && focus.index in wanted && focus.index !in found
                if (isNew) open += (presses + 1 to next).also { found[focus.index] = it }
            }
        }
        return found
    }

    /** Returns the presses that open each film, for a person who chooses its letter and its part. The last press is OK on the film. */
    private fun pressesToOpen(dialog: AppState, sections: List<Section>): List<Int> = ways(dialog, sections.indices).flatMap { (number, way) ->
        val section = sections[number]
        val chosen = way.second.pressed(Key.Ok)
        val films = section.offset until section.offset + section.count
        val rest = if (section.parts.isEmpty()) ways(chosen, films).values.map { it.first + 1 } else pressesToOpen(chosen, section.parts)
        rest.map { way.first + 1 + it }
    }

    @TestFactory
    fun `each of 3,000 films opens within 30 presses of arrows and OK`() =
        table(LATIN to 'M', "#${LATIN}АБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЭЮЯ" to 'Д', "F" to 'F') { alphabet, crowded ->
            val library = LargeLibrary(alphabet, crowded)
            val dialog = library.driver().tap("Films").press("Up Ok").state
            val presses = pressesToOpen(dialog, library.sections.singleOrNull()?.parts ?: library.sections).map { it + 2 }
            println("measured: the most presses with ${alphabet.length} letters: ${presses.max()}")
            assertEquals(3_000, presses.size)
            assertTrue(presses.max() <= 30, "${presses.max()} presses")
        }

    @Test
    fun `a jump loads at most two pages, and OK opens the film there`() {
        val library = LargeLibrary()
        for (part in library.sections.single { it.label == "M" }.parts) {
            val driver = library.driver().tap("Films")
            library.pages.clear()
            driver.tap("A–Z").tap("M").tap(part.label).send(AppEvent.Scrolled(part.offset / 7 * 7 / 20 * 20))
            assertTrue(library.pages.size in 1..2, "${library.pages}")
            assertEquals(part.label, driver.press("Ok").state.page.title)
        }
    }

    @Test
    fun `Right at the edge opens the letters at the current one, and Back leads from the parts to them`() {
        val driver = LargeLibrary().driver().tap("Films").send(WallEvent.JumpTo(1_399))
        assertEquals("3,000 films", driver.state.page.text)
        assertEquals("M", driver.press("Right").focused)
        assertEquals("N", driver.press("Right Ok Back").focused)
        assertEquals(1_399, driver.press("Back").state.top.focus.index)
    }

    @Test
    fun `a jump beyond a wall that has shrunk ends on its last film or on a message`() {
        val library = LargeLibrary()
        fun jumpAfterShrinking(count: Int) = library.driver().tap("Films").send(WallEvent.JumpTo(2_999)).press("Right Ok")
            .answer(Query.Wall(WorkFilter(WorkKind.Film), 0), Content(total = count, works = library.films.take(count))).press("Ok")
        assertEquals(library.films[2].title, jumpAfterShrinking(3).focused)
        assertEquals("Nothing was found", jumpAfterShrinking(0).state.page.row("message")?.title)
    }

    @Test
    fun `Surprise me draws from the whole wall within its filter`() {
        val driver = LargeLibrary().driver().tap("Films").tap("Not watched")
        repeat(20) { driver.wait(700).tap("Surprise me") }
        val drawn = driver.effectsOf<ServerEffect.FindWork>()
        assertEquals(setOf(true to 0, true to 1, true to 2), drawn.map { it.filter.unwatched to it.index / 1_000 }.toSet())
        assertEquals("Work 7", driver.send(WallEvent.WorkFound(filmWork(7))).state.page.title)
    }

    @Test
    fun `films can be sorted in five orders`() {
        assertEquals(listOf("Title", "Newest", "Year", "Rating", "Length"), LargeLibrary().driver().tap("Films").tap("Title").titles)
    }

    @Test
    fun `sections are named by their order`() {
        val labels = listOf(WorkOrder.Added to "2024-05", WorkOrder.Length to "90", WorkOrder.Year to "")
        assertEquals(
            listOf("May 2024, 5/24", "1 h 30 min, 90′", "Unknown, ?"),
            labels.map { (order, label) ->
                "${order.longName(label)}, ${order.shortName(label)}"
            },
        )
    }

    @Test
    fun `a wall without posters offers the look-ups to those who may switch them on`() {
        fun offers(account: Account, poster: String?): Boolean {
            val content = Content(total = 1, works = listOf(filmWork(1).copy(posterUrl = poster)), offersLookups = true)
            return "Get posters" in Driver(accounts = listOf(account)) { content }.tap("Films").titles
        }
        assertEquals(
            listOf(true, false, false),
            listOf(offers(sampleAccount, null), offers(sampleAccount, "/1"), offers(sampleAccount.copy(watchOnly = true), null)),
        )
    }
}
