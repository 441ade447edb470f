package app.teleplay.core.text

import app.teleplay.core.api.read
import java.io.InputStream
import java.util.Locale

/** English, and the languages of the .po files among [files]. A file is named after the tag of its language. */
class Languages(files: List<String>, private val open: (file: String) -> InputStream, private val rulesOf: (Locale) -> LanguageRules) {
    val tags = listOf(Language.english.tag) + files.filter { it.endsWith(".po") }.map { it.removeSuffix(".po") }.sorted()

    /** What each language calls itself, by its tag. Only the headers of the files are read. */
    val names: Map<String, String> by lazy {
        tags.associateWith { tag -> if (tag == Language.english.tag) "English" else read(tag) { it.firstOrNull()?.header("X-Language-Name") } ?: tag }
    }

    /** Returns the tag of the first of the [wanted] languages that is here, or that of English. "es-MX" gets "es". */
    fun match(wanted: List<String>): String =
        wanted.firstNotNullOfOrNull { one -> tags.find { it == one } ?: tags.find { baseOf(it) == baseOf(one) } } ?: Language.english.tag

    /** Reads the translations for one of the [tags]. */
    fun load(tag: String): Language {
        if (tag == Language.english.tag) return Language.english
        val entries = read(tag) { it.toList() }
        val texts = entries.filter { it.isTranslated }.associate { it.key to it.forms }
        return Language(tag, entries.firstOrNull()?.header("X-Direction") == "rtl", texts, rulesOf(Locale.forLanguageTag(tag)))
    }

    private fun <T> read(tag: String, use: (Sequence<PoEntry>) -> T): T = open("$tag.po").bufferedReader().useLines { use(readPo(it)) }

    companion object {
        val onlyEnglish = Languages(emptyList(), { error("there is no $it") }, { error("there is no $it") })
    }
}

/** Locale gives an old and a new code the same name, such as "in" and "id". */
private fun baseOf(tag: String) = Locale.forLanguageTag(tag.replace('_', '-')).language
