package app.teleplay.core.state

import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.User
import app.teleplay.core.describe
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.store.Account
import app.teleplay.core.testing.ACCENTED
import app.teleplay.core.testing.BackToEnglish
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.TEST_LANGUAGE
import app.teleplay.core.testing.Tour
import app.teleplay.core.testing.film
import app.teleplay.core.testing.realLanguages
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleChild
import app.teleplay.core.testing.sampleFamily
import app.teleplay.core.testing.testLanguages
import app.teleplay.core.text.t
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import java.io.File

@ExtendWith(BackToEnglish::class)
class LanguagesTest {
    private fun driver(tag: String, account: Account = sampleAccount) = Driver(true, listOf(account), realLanguages, tag)

    @Test
    fun `the device's language changes the open screen, keeps its focus, and leaves the log English`() {
        val driver = Driver(languages = testLanguages).send(LibraryEvent.Answered(Query.Home, Answer(null, Problem.unreachable(), 0))).press("Down Down Right")
        val focus = driver.state.top.focus
        driver.press("Back").send(AppEvent.DeviceLanguages(listOf(TEST_LANGUAGE)))
        assertEquals(focus, driver.state.top.focus)
        assertEquals("", checkNotNull(driver.state.page.row("outdated")?.text).filter { it in 'a'..'z' })
        assertTrue("does not respond" in describe(Problem.unreachable()))
    }

    @Test
    fun `rows and items have the same ids in every language, and no two neighbours share one`() {
        val tour = Tour(isTv = false, testLanguages, TEST_LANGUAGE).ofAllScreens()
        for (row in tour.pages.flatMap { it.first().page.rows }) {
            val ids = row.items.take(50).map { it.id }
            assertEquals(ids.distinct(), ids)
            assertEquals(emptyList<String>(), (ids + row.id).filter { id -> id.any { it in ACCENTED } })
        }
    }

    @Test
    fun `a profile's choice comes before the device, unless the app lacks that language`() {
        val family = sampleFamily.withLanguage("es").with(User(1, profile = sampleChild, scope = "watch", language = "ru"))
        val driver = driver("hi", family).tap("Mia").open(SettingsScreen).tap(t("App language"))
        assertEquals("Русский", driver.focused)
        assertEquals(ServerEffect.ChooseLanguage("en"), driver.tap("English").effects.last())
        val accounts = listOf(family.with(User(1)), family.withLanguage(""), family, family.withLanguage("tlh"))
        assertEquals(listOf("es", "hi", "ru", "hi"), accounts.map { driver.send(AccountEvent.Updated(it)).state.language.tag })
    }

    @Test
    fun `in Arabic the remote control reaches every screen`() {
        val declaration = Regex("""^data (?:class|object) (\w+)(?:(?!\n\n)[^{])*?:\s+(?:Screen|Dialog) \{""", RegexOption.MULTILINE)
        val declared = File("src/main/kotlin").walk().filter { it.isFile && it.parent.endsWith("screen") }
            .flatMap { declaration.findAll(it.readText()) }.map { it.groupValues[1] }.toSet()
        val reached = Tour(isTv = true, realLanguages, "ar").ofAllScreens().pages.map { it.first().top.screen.javaClass.simpleName }
        // A television has no downloads.
        assertEquals((declared - "DownloadsScreen").sorted(), reached.distinct().sorted())
    }

    @Test
    fun `in Arabic Left leads on, except in the player and on the PIN pad`() {
        assertEquals("Film 2", driver("ar").press("Left").focused)
        assertEquals("ب", driver("ar").press("Search Left").focused)
        assertEquals("b", driver("ar").open(SearchScreen(inLatin = true)).press("Right").focused)
        assertEquals("6", driver("ar", sampleFamily).tap("Parent").press("Right").focused)
        assertEquals(110_000, driver("ar").play(film(1), 100_000).press("Right").playback.shownMs)
        val tour = Tour(isTv = true, realLanguages, "ar")
        assertEquals("Harbour", tour.driver().open(SearchScreen(inLatin = true)).press("Ok Left").focused)
    }

    @Test
    fun `a television's keyboard has the viewer's alphabet, and one key leads to the Latin one`() {
        for ((tag, expected) in mapOf("ru" to "аa", "ar" to "اa", "hi" to "अa")) {
            val driver = Driver(languages = realLanguages, language = tag).open(SearchScreen()).press("Ok").tap("a b c").tap("a")
            assertEquals(expected, (driver.state.top.screen as SearchScreen).text)
        }
    }
}
