package app.teleplay.core.text

import app.teleplay.core.api.json
import app.teleplay.core.screen.fileCount
import app.teleplay.core.screen.joinFacts
import app.teleplay.core.testing.BackToEnglish
import app.teleplay.core.testing.languagesOf
import app.teleplay.core.testing.realLanguages
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import org.junit.jupiter.api.extension.ExtendWith
import kotlin.random.Random

@ExtendWith(BackToEnglish::class)
class LanguageTest {
    private val russian = """
        #, fuzzy
        msgid ""
        msgstr ""
        "X-Language-"
        "Name: Русский\n"

        #, fuzzy
        #~ msgid "Gone"
        #~ msgstr "Нет"

        #: a.kt b.kt
        msgid ""
        "Hello "
        "{name}!"
        msgstr "Привет, \"{name}\"\\n"
        msgctxt "one"
        msgid "Series"
        msgstr "Сериал"

        #, c-format, fuzzy
        #| msgid "Older"
        msgid "Unsure"
        msgstr "Может быть"

        msgid "Wrong {name}"
        msgstr "{nmae}"

        msgid "{count} song"
        msgid_plural "{count} songs"
        msgstr[0] "{count} песня"
        msgstr[1] ""

        msgid "{number} GB"
        msgstr "{number} ГБ"
    """.trimIndent()

    private fun use(tag: String, file: String) {
        currentLanguage = languagesOf(tag to file).load(tag)
    }

    @Test
    fun `a file is read as translators' tools save it, and what it lacks is English`() {
        for (file in listOf(russian, "\uFEFF" + russian.replace("\n", "\r\n"))) {
            use("ru", file)
            assertEquals("Русский", languagesOf("ru" to file).names["ru"])
            assertEquals("Привет, \"{name} $1\"\\n", t("Hello {name}!", "name" to "{name} $1"))
            assertEquals("Сериал" to "Series", tIn("one", "Series") to t("Series"))
            assertEquals(listOf("Gone", "Unsure", "Wrong 2024"), listOf(t("Gone"), t("Unsure"), t("Wrong {name}", "name" to 2024)))
            assertEquals("21 songs", plural(21, "{count} song", "{count} songs"))
        }
    }

    @Test
    fun `damage to a file costs no entry after it`() {
        val random = Random(63)
        repeat(500) {
            val damaged = russian.map { if (random.nextInt(20) == 0) "\"\\\n#{}[".random(random) else it }.joinToString("")
            use("ru", "$damaged\nmsgstr \"\"\n\nmsgid \"Last\"\nmsgstr \"Конец\"")
            assertTrue(t("Hello {name}!", "name" to "").isNotEmpty())
            assertEquals("Конец", t("Last"))
        }
    }

    @Test
    fun `Russian counts have their forms`() {
        currentLanguage = realLanguages.load("ru")
        assertEquals(listOf("1 файл", "2 файла", "5 файлов", "21 файл"), listOf(1, 2, 5, 21).map { fileCount(it).replace('\u00A0', ' ') })
    }

    @Test
    fun `forms stand in CLDR's order, and the category of millions takes the last one`() {
        fun forms(tag: String, size: Int, vararg counts: Int): String {
            use(tag, "msgid \"a\"\n" + (0 until size).joinToString("\n") { "msgstr[$it] \"$it\"" })
            return counts.joinToString("") { plural(it, "a", "b") }
        }
        assertEquals("012345", forms("ar", 6, 0, 1, 2, 3, 11, 100))
        assertEquals("011", forms("es", 2, 1, 2, 1_000_000))
        assertEquals("001", forms("hi", 2, 0, 1, 2))
    }

    @Test
    fun `a sentence of the server is translated whole or not at all`() {
        use("ru", russian)
        fun shown(name: String) = translated("English", json.decodeFromString("""{"key": "Hello {name}!", "values": {"name": $name}}"""))
        assertEquals("Привет, \"1,5 ГБ\"\\n", shown("""{"key": "{number} GB", "values": {"number": 1.5}}"""))
        assertEquals("Привет, \"007\"\\n", shown("\"007\""))
        assertEquals(listOf("English"), listOf("""{"key": "Unsure"}""", "null", "[]", "{}").map(::shown).distinct())
    }

    @Test
    fun `a name does not turn a sentence around`() {
        assertEquals("\u200E\u2068سفر\u2069 plays next.", t("{title} plays next.", "title" to "سفر"))
        assertEquals("\u200E\u2068ab \u202Ec\u2067d\u2069\u2069 · 5", listOf("a\u2069b\n\u202Ec\u2067d", "5").joinFacts())
        use("ar", "msgid \"\"\nmsgstr \"X-Direction: rtl\"\nmsgid \"{title} plays next.\"\nmsgstr \"{title} التالي\"")
        assertEquals("\u200F\u2068Dune\u2069 التالي", t("{title} plays next.", "title" to "Dune"))
        assertEquals("\u200F1 س\u200F · \u2068Drama\u2069", listOf("1 س", "Drama").joinFacts())
    }

    @Test
    fun `digits are Latin in every language`() {
        for (language in realLanguages.tags.map(realLanguages::load)) {
            assertEquals("123452024", (language.number(1234.5, grouped = true) + language.month(2024, 3)).filter { it.isDigit() }.take(9), language.tag)
            assertTrue(language.timeOfDay(0).count { it in '0'..'9' } >= 3, language.tag)
        }
    }

    @TestFactory
    fun `the first of the device's languages that the app has is taken`() =
        table("es-MX" to "es", "zh-Hant-TW" to "zh", "in_ID" to "id", "tlh ru" to "ru", "en-GB ru" to "en", "tlh" to "en", "" to "en") { wanted, tag ->
            assertEquals(tag, realLanguages.match(wanted.split(' ')))
        }
}
