package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.Content
import app.teleplay.core.api.Folder
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.json
import app.teleplay.core.state.Answer
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.photo
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNotNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class LibraryTest {
    private val folder = Folder(9, "Films")
    private val asked = HashSet<Int>()

    private fun folderOf(total: Int, isTv: Boolean = true) = Driver(isTv) { query ->
        if (query is Query.Children) {
            return@Driver Content(
                folders = (sampleHome.folders + Folder(3, "Old", parentId = 1)).filter {
                    it.parentId == query.folder
                },
            )
        }
        if (query !is Query.Files) return@Driver Content()
        asked += query.page
        Content((query.page * PAGE_SIZE until minOf(total, (query.page + 1) * PAGE_SIZE)).map { film(it + 1) }, total)
    }.open(FolderScreen(folder))

    @Test
    fun `TV9 - a folder of 10,000 files loads the pages around the focus, and jumps to a letter`() {
        val driver = folderOf(10_000)
        assertEquals(setOf(0), asked)
        repeat(30) { driver.press("Down") }
        assertEquals("Film 121" to setOf(0, 1), driver.focused to asked)
        driver.press("Menu").tap("More").tap("Jump to a letter").tap("M")
        assertEquals(ServerEffect.FindLetter(9, 'M'), driver.effects.last())
        assertEquals("Film 5061" to setOf(0, 1, 50), driver.send(FolderEvent.LetterFound(9, 5_060)).focused to asked)
    }

    @Test
    fun `scrolling through 10,000 files keeps a bounded number of pages`() {
        val driver = folderOf(10_000, isTv = false)
        for (index in 0 until 10_000 step 20) driver.send(AppEvent.Scrolled(index))
        assertEquals("Film 10000", driver.state.page.row(FolderScreen.FILES)?.items?.last()?.title)
        assertTrue(driver.state.answers.size < 50)
    }

    @Test
    fun `P5 - files are selected by touch, and moved to a folder that may take them`() {
        val driver = folderOf(5, isTv = false).tap("Film 2", menu = true).tap("Select").tap("Film 3").tap("Film 4").tap("Film 3").tap("Move to…")
        assertEquals(listOf("Move here", "Find a folder", "Films", "Holidays"), driver.titles)
        assertEquals(listOf("Find a folder"), driver.tap("Holidays").titles)
        assertEquals(ServerEffect.Apply(Change.Move(setOf(2, 4), 3)), driver.press("Back").tap("Films").tap("Old").tap("Move here").effects.last())
        assertEquals(listOf("Film 1", "Film 3", "Film 5"), driver.titles.filter { it.startsWith("Film ") })
        assertEquals("3 files", driver.state.page.text)
    }

    @Test
    fun `P5 - a tap deletes one file at once, and a remote control is asked first`() {
        assertEquals(1, folderOf(5, isTv = false).tap("Film 2", menu = true).tap("More").tap("Delete").effectsOf<ServerEffect.Apply>().size)
        val driver = folderOf(5).press("Right Menu Down Down Down Down Down Ok Down Down Down Down Ok")
        assertEquals("Cancel" to emptyList<Effect>(), driver.focused to driver.effects)
        assertEquals("Film 3", driver.press("Up Ok").focused)
    }

    @Test
    fun `a member cannot rename, move or delete the files of a shared folder`() {
        val titles = Driver().open(FileMenu(film(3).copy(userId = 2))).run { titles + tap("More").titles }
        assertEquals(listOf("Play", "Watch later", "Favourite", "Mark watched", "Add to a playlist", "More", "Open in another app", "Details"), titles)
    }

    @Test
    fun `TV9 - the keyboard searches while the user types, results have sections, and a used search is remembered`() {
        val driver = Driver { if (it is Query.Search && it.text == "bh") Content(listOf(song(1), film(2)), folders = listOf(folder)) else null }
        driver.press("Search Right Ok Down Ok")
        assertEquals(listOf("Videos", "Music", "Folders"), driver.state.page.rows.mapNotNull { it.title })
        assertTrue("Film 2" in driver.press("Ok").titles, "the results stay while the next ones load")
        driver.tap("Delete").tap("Film 2").press("Back Back").send(AppEvent.OpenTab(SearchScreen()))
        assertEquals(listOf("bh"), driver.state.page.row("recent")?.items?.map { it.title })
    }

    @Test
    fun `a failure keeps what was shown, and says that it may be outdated`() {
        val page = Driver().send(LibraryEvent.Answered(Query.Home, Answer(null, Problem.unreachable(), 0))).state.page
        assertNotNull(page.row("outdated"))
        assertNotNull(page.row("continue"))
    }

    @Test
    fun `two versions of a film show their file names`() {
        val versions = listOf(film(1, "Dune").copy(fileName = "Dune.720p.mkv"), film(2, "Dune").copy(fileName = "Dune.2160p.mkv"), film(3))
        assertEquals(listOf("Dune.720p", "Dune.2160p", "Film 3"), Driver().state.fileCards(versions).map { it.title })
    }

    @Test
    fun `photos turn with the arrows and in a slide show`() {
        val driver = Driver { Content((1..3).map(::photo)) }.send(LibraryEvent.OpenFile(photo(3)))
        val shown =
            listOf({ driver.press("Left") }, { driver.press("Ok").wait(4_999) }, { driver.wait(1) }, { driver.wait(5_000) }, { driver.press("Ok").wait(9_000) })
        assertEquals(listOf("2 of 3", "2 of 3", "3 of 3", "1 of 3", "1 of 3"), shown.map { it().state.page.text })
    }

    @TestFactory
    fun `a new name keeps the extension of Film mkv`() = table(" Dune " to "Dune.mkv", "Dune.MKV" to "Dune.MKV", "Dr. No" to "Dr. No.mkv", " " to "") {
            typed,
            name,
        ->
        assertEquals(name, withExtension(typed, "Film.mkv"))
    }

    @Test
    fun `a deleted photo makes way for the next one, and the last one closes the viewer`() {
        val driver = Driver(isTv = false) { Content((1..2).map(::photo)) }.send(LibraryEvent.OpenFile(photo(1)))
        assertEquals("Photo 2", driver.tap("Slide show", menu = true).tap("Delete").state.page.title)
        assertEquals(HomeScreen, driver.tap("Slide show", menu = true).tap("Delete").state.top.screen)
    }

    @TestFactory
    fun `a card has badges only for what is better than usual`() = table(
        """{"resolution":"4K","hdr":true,"channels":8,"languages":["en"]}""" to "4K HDR 7.1",
        """{"resolution":"1080p","hdr":false,"channels":2}""" to "",
        "null" to "",
    ) { media, badges ->
        val file = json.decodeFromString<MediaFile>("""{"id":1,"file_name":"Film.mkv","file_size":1,"media":$media}""")
        assertEquals(badges, Driver().state.fileCard(file).badges.joinToString(" "))
    }
}
