package app.teleplay.core.text

import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import java.io.File

/** Finds words for people that do not go through t, tIn or plural. */
class LiteralsTest {
    /** A comment, a character, a string with its templates, the start of a call, or its end. */
    private val token = Regex("""//.*|/\*[\s\S]*?\*/|'(?:\\.\w*|.)'|"{3}.*?"{3}|"(?:\\.|[$]\{[^}]*}|[^"])*+"|\w*\(|\)""")
    private val template = Regex("""[$]\{[^}]*}|[$]\w+""")

    /** A word with a capital, two words, or a word after a value. Ids are like "play-from" or "file 5". */
    private val words = Regex("""\b[A-Z][a-z]+\b|[a-z]{2} [a-z]{2}|0 [a-z]{2}""")
    private val translatingOrTechnical = setOf("t(", "tIn(", "plural(", "logFailure(", "error(", "IOException(", "header(", "Regex(")

    /** Names, and words that are read in files or sent to programs. */
    private val notForTranslation =
        Regex("Dolby .*|The Movie Database|English|This product uses TMDB .*|mp4 mkv .*|opening \\w+|title sequence|previously on|end credits")
    private val filesWithoutTexts = setOf("Log.kt", "Subtitle.kt", "RawSubtitles.kt")

    private fun untranslated(source: String): List<String> {
        val calls = ArrayDeque<String>()
        return token.findAll(source).map { it.value }.filterNot { it.startsWith('/') }.mapNotNull {
            if (it.endsWith('(')) calls.addLast(it)
            if (it == ")") calls.removeLastOrNull()
            if (it.startsWith('"') && calls.lastOrNull() !in translatingOrTechnical) it.trim('"') else null
        }.filter { words in it.replace(template, "0") && !notForTranslation.matches(it) }.toList()
    }

    @Test
    fun `no text of the app is a bare literal`() {
        val files = listOf("core", "ui", "app").flatMap { File("../$it/src/main/kotlin").walk() }.filter { it.isFile && it.name !in filesWithoutTexts }
        assertTrue(files.size > 100)
        assertEquals(emptyList<String>(), files.flatMap { file -> untranslated(file.readText()).map { "${file.name}: $it" } }, "put these into t(…)")
    }

    @Test
    fun `the check finds a title, a phrase and a joined count`() {
        val source = $$"""Item("Play", t("Stop"), "file $id") /* "No" */ + Label(if (a) "not found" else "${all.size} films")"""
        assertEquals(listOf("Play", "not found", $$"${all.size} films"), untranslated(source))
    }
}
