package app.teleplay.core.text

/** The language of [t], [tIn] and [plural] on all threads. The reducers keep it equal to the language of the app's state. */
@Volatile
var currentLanguage: Language = Language.english

/** Translates a text, and fills its placeholders such as `{name}`. [english] must be a literal, because it is the key in the .po files. */
fun t(english: String, vararg values: Pair<String, Any?>): String = currentLanguage.write(english, english, values.toMap())

/** Like [t], for words that have another translation in this [context]. */
fun tIn(context: String, english: String, vararg values: Pair<String, Any?>): String = currentLanguage.write(keyOf(context, english), english, values.toMap())

/** Like [t], for a text whose form depends on its `{count}`. */
fun plural(count: Int, one: String, other: String, vararg values: Pair<String, Any?>): String =
    currentLanguage.write(one, if (count == 1) one else other, values.toMap() + (COUNT to count))

/** Gives a text to the translators, but returns its English. Such a text can be stored or logged, and is [translated] when it is shown. */
inline fun inEnglish(text: Untranslated.() -> String): String = Untranslated.text()

object Untranslated {
    fun t(english: String) = english
}

/** Puts whole sentences after each other. */
fun sentences(vararg sentences: String?): String = sentences.filterNotNull().joinToString(" ")

internal const val COUNT = "count"

internal fun keyOf(context: String?, english: String) = if (context == null) english else "$context\u0004$english"
