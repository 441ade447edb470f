package app.teleplay.core.text

import com.ibm.icu.text.DateTimePatternGenerator
import com.ibm.icu.text.PluralRules
import java.io.File
import java.util.Locale

/** The languages of a [directory], for the desktop and for tests. The APK does not contain ICU4J, because Android has its own rules. */
fun icuLanguages(directory: File) = Languages(directory.list().orEmpty().toList(), { File(directory, it).inputStream() }, ::icuRules)

fun icuRules(locale: Locale): LanguageRules {
    val plurals = PluralRules.forLocale(locale)
    return LanguageRules(DateTimePatternGenerator.getInstance(locale).getBestPattern("yMMM")) { plurals.select(it.toDouble()) }
}
