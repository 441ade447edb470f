package app.teleplay.core.testing

import app.teleplay.core.text.Language
import app.teleplay.core.text.Languages
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.icuLanguages
import app.teleplay.core.text.icuRules
import app.teleplay.core.text.readPo
import kotlinx.serialization.json.JsonPrimitive
import org.junit.jupiter.api.extension.AfterEachCallback
import org.junit.jupiter.api.extension.ExtensionContext
import java.io.File

val languagesDirectory = File("../../internal/texts/languages")
val realLanguages = icuLanguages(languagesDirectory)

/** Makes languages from their tags and the contents of their files. */
fun languagesOf(vararg files: Pair<String, String>) =
    Languages(files.map { "${it.first}.po" }, { files.toMap().getValue(it.removeSuffix(".po")).byteInputStream() }, ::icuRules)

/** The tag of the test language. The platform writes its months and the names of languages in Greek, so they are not taken for English. */
const val TEST_LANGUAGE = "el"

/** The letters that the test language has for a to z. */
const val ACCENTED = "áƀçðéƒĝĥíĵķĺɱñóþɋŕšţúṽŵẋýž"

/** Has each text of the template with accented letters, and 40 % longer. */
val testLanguages: Languages by lazy {
    val entries = readPo(File(languagesDirectory, "template.pot").readLines().asSequence()).joinToString("\n") { entry ->
        val forms = listOfNotNull(entry.english, entry.englishPlural).mapIndexed { index, form -> "msgstr[$index] ${JsonPrimitive(lengthened(form))}\n" }
        entry.context?.let { "msgctxt ${JsonPrimitive(it)}\n" }.orEmpty() + "msgid ${JsonPrimitive(entry.english)}\n" + forms.joinToString("")
    }
    languagesOf(TEST_LANGUAGE to entries)
}

/** Each word grows, also for the space after it, so that long words are tested too. */
private fun lengthened(text: String) = Regex("""\{\w+\}|([A-Za-z]+)( ?)""").replace(text) { match ->
    val (word, space) = match.destructured
    val longer = word + word.lowercase().take((match.value.length * 2 + 4) / 5)
    val letters = longer.map { if (it.isUpperCase()) ACCENTED[it - 'A'].uppercaseChar() else ACCENTED[it - 'a'] }
    if (word.isEmpty()) match.value else letters.joinToString("") + space
}

/** Other tests expect English. */
class BackToEnglish : AfterEachCallback {
    override fun afterEach(context: ExtensionContext) {
        currentLanguage = Language.english
    }
}
