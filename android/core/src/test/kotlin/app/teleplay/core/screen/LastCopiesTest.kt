package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.Folder
import app.teleplay.core.api.Keep
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.json
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.filmWork
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class LastCopiesTest {
    private val lost = film(1).copy(where = "gone", unplayable = true)
    private val lastCopy = film(2).copy(where = "gone", missing = true, atHome = true, lastCopy = true)

    private fun phone() = Driver(isTv = false) { query ->
        when (query) {
            Query.Home -> Content(works = listOf(lost, lastCopy).map { filmWork(it.id).copy(play = it, backdropUrl = "/backdrop") })
            Query.Keeps -> Content(keeps = listOf(Keep(7, sampleAccount.userId, size = 9, stored = 9, folderId = 4, lastCopies = 2)))
            Query.LastCopies(4) -> Content(lastCopies = 3)
            else -> null
        }
    }

    @TestFactory
    fun `cards and posters show the answer of the server, also a stored one that only says missing`() = table(
        """"where": "gone", "unplayable": true""" to "Missing",
        """"where": "gone", "last_copy": true""" to "Last copy",
        """"where": "gone", "missing": true, "at_home": true, "unplayable": true""" to "Missing",
        """"where": "out_of_reach", "unplayable": true""" to null,
        """"missing": true""" to "Missing",
        """"missing": true, "at_home": true""" to "Last copy",
    ) { fields, mark ->
        val file = json.decodeFromString<MediaFile>("""{"id": 1, "file_name": "a", "file_size": 1, $fields}""")
        assertEquals(mark to mark, Driver().state.fileCard(file).detail to workCard(filmWork(1).copy(play = file, year = null)).detail)
    }

    @Test
    fun `queues and the banners of Home have last copies, but no lost films`() {
        assertEquals(listOf(lastCopy), phone().state.page.row("banners")?.items?.map { it.file })
        assertEquals(listOf(lastCopy), phone().send(PlayerEvent.PlayAll(listOf(lost, lastCopy))).playback.queue?.songs)
    }

    @TestFactory
    fun `a warning comes before a last copy is released`() = table(
        "last copy of 1 file" to (FileMenu(lastCopy, part = MenuPart.More) to "Delete"),
        "last copies of 2 files" to (FolderMenu(Folder(4, "Films")) to "Kept at home"),
        "last copies of 3 files" to (FolderMenu(Folder(4, "Films")) to "Delete"),
    ) { warning, (menu, command) ->
        val driver = phone().open(menu).tap(command)
        assertTrue(warning in (driver.state.top.screen as Question).text.orEmpty())
        assertEquals(emptyList<ServerEffect.Apply>(), driver.effectsOf<ServerEffect.Apply>())
    }
}
