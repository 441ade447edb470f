package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.Query
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.state.AppEvent
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.albumWork
import app.teleplay.core.testing.film
import app.teleplay.core.testing.filmWork
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Test

class OfferedFilmTest {
    private fun home() = Driver(isTv = false) { if (it == Query.Home) Content(continueWatching = listOf(film(1), film(2))) else null }

    @Test
    fun `Home offers the first film to continue, and a page the one of its Play button`() {
        val driver = home()
        assertEquals(1, driver.state.offeredFilm?.id)
        assertEquals(1_007, driver.open(WorkScreen(filmWork(7))).state.offeredFilm?.id)
        assertEquals(9, driver.answer(Query.Details(7), Content(works = listOf(filmWork(7).copy(play = film(9))))).state.offeredFilm?.id)
    }

    @Test
    fun `nothing is prepared for music, a download, a hidden app or behind the player`() {
        val downloaded = home().send(AppEvent.DownloadsChanged(listOf(Download(film(1), DownloadState.Done))))
        for (driver in listOf(home().open(WorkScreen(albumWork)), downloaded, home().send(AppEvent.Visible(false)), home().play(film(3)))) {
            assertNull(driver.state.offeredFilm)
        }
    }
}
