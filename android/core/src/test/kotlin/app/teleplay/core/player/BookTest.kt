package app.teleplay.core.player

import app.teleplay.core.api.Content
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.bookWork
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class BookTest {
    private fun onPage() = Driver { Content(works = listOf(bookWork)) }.open(WorkScreen(bookWork))

    private fun listening() = onPage().tap("Resume").load().send(
        PlayerEvent.AlbumFound(702, bookWork.files),
        PlayerEvent.ChaptersFound(702, listOf(Chapter(0, "Intro"), Chapter(500_000, "The inn"), Chapter(900_000, "The pass")), emptyList()),
    )

    private val Driver.place get() = playback.run { "${file.label} at ${positionMs / 1_000}" + if (playing) "" else ", paused" }

    @Test
    fun `a book resumes at its file and second, or starts with its first file`() {
        assertEquals("40 min left", onPage().state.focusedItem?.detail)
        assertEquals("Part 2 at 700", listening().status(700_000).press("Stop").tap("Resume").place)
        assertEquals("Part 1 at 0", onPage().tap("From the start").place)
    }

    @Test
    fun `the menu has the chapters and the other files, and the speed belongs to the book`() {
        assertEquals(listOf("Part 1", "Intro", "The inn", "The pass", "Part 3"), listening().tap("Chapters").titles)
        val history = listening().tap("Speed").tap("1.5 ×").state.history
        assertEquals(listOf(1.5f, 1f), listOf(bookWork.files[2].copy(folderId = 5), song(1)).map { history.choiceFor(it).speed })
    }

    @TestFactory
    fun `Next and Previous go by chapter`() = table(
        "Next" to "Part 2 at 900",
        "Next Next" to "Part 3 at 0",
        "Previous" to "Part 2 at 500",
        "Previous Previous" to "Part 2 at 0",
        "Previous Previous Previous" to "Part 1 at 0",
    ) { keys, place -> assertEquals(place, listening().press(keys).place) }

    @Test
    fun `the sleep timer pauses after its minutes, also in the next file, and not after a long pause`() {
        fun timed() = listening().tap("Sleep timer").tap("15 minutes")
        val driver = timed().send(PlayerEvent.Advanced(702, 703))
        assertEquals("Part 3 at 1", driver.wait(899_000).status(1_000).place)
        assertEquals("Part 3 at 2, paused", driver.wait(1_000).status(2_000).place)
        assertEquals("Part 3 at 3", driver.press("Play").status(3_000).place)
        assertEquals("Part 2 at 601", timed().press("Pause").wait(3_600_000).press("Play").status(601_000).place)
    }

    @Test
    fun `the sleep timer pauses at the end of a chapter or file, but not after a jump`() {
        fun timed() = listening().tap("Sleep timer").tap("End of the chapter")
        assertEquals("Part 2 at 900, paused", timed().status(899_900).status(901_000).place)
        assertEquals("Part 2 at 901", timed().press("Next").status(901_000).place)
        assertEquals("Part 3 at 0, paused", timed().send(PlayerEvent.Advanced(702, 703)).place)
        assertEquals("Part 3 at 0, paused", timed().status(1_500_000, Phase.Ended).place)
    }
}
