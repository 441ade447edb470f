package app.teleplay.core.text

import java.math.RoundingMode
import java.text.DateFormat
import java.text.NumberFormat
import java.text.SimpleDateFormat
import java.util.Date
import java.util.GregorianCalendar
import java.util.Locale

/** What the platform knows about a language. [monthPattern] writes a month with its year. [pluralCategory] returns a name of CLDR, such as "few". */
class LanguageRules(val monthPattern: String, val pluralCategory: (Int) -> String)

/** The translations of a language, each with its plural forms, and how it writes numbers and dates. Digits are always Latin. */
class Language(val tag: String, val isRightToLeft: Boolean, private val texts: Map<String, List<String>>, private val rules: LanguageRules) {
    val locale: Locale = Locale.forLanguageTag("$tag-u-nu-latn")

    /** A .po file has one form for each category of the numbers up to 199, in this order. */
    private val categories by lazy { pluralCategories.intersect((0..199).map(rules.pluralCategory).toSet()).toList() }
    private val numbers by lazy { NumberFormat.getInstance(locale).apply { roundingMode = RoundingMode.HALF_UP } }

    internal fun write(key: String, english: String, values: Map<String, Any?>) = translate(key, values) ?: fill(english, values, rightToLeft = false)

    /** Returns null if the text has no translation, or one with a placeholder that has no value. */
    internal fun translate(key: String, values: Map<String, Any?>): String? {
        val forms = texts[key] ?: return null
        val count = (values[COUNT] as? Number)?.toInt()
        val form = count?.let { forms.getOrNull(categories.indexOf(rules.pluralCategory(it))) } ?: forms.last()
        return if (placeholder.findAll(form).all { it.groupValues[1] in values }) fill(form, values, isRightToLeft) else null
    }

    private fun fill(form: String, values: Map<String, Any?>, rightToLeft: Boolean): String {
        val text = if (values.isEmpty()) form else placeholder.replace(form) { it.groupValues[1].let { name -> writeValue(name, values[name], rightToLeft) } }
        return withDirection(text, rightToLeft)
    }

    internal fun join(facts: List<String>, separator: String) = withDirection(facts.joinToString(separator) { isolated(it, isRightToLeft) }, isRightToLeft)

    private fun writeValue(name: String, value: Any?, rightToLeft: Boolean): String {
        if (value is Sentence) return value.text
        if (value is Number) return number(value, grouped = name == COUNT)
        return isolated(value?.toString().orEmpty(), rightToLeft)
    }

    /** Without [decimals], a number has as many as it needs, up to two. */
    @Synchronized
    fun number(value: Number, decimals: Int? = null, grouped: Boolean = false): String {
        numbers.isGroupingUsed = grouped
        numbers.minimumFractionDigits = decimals ?: 0
        numbers.maximumFractionDigits = decimals ?: 2
        return numbers.format(value).withLatinDigits()
    }

    /** January is 1. */
    fun month(year: Int, month: Int): String =
        SimpleDateFormat(rules.monthPattern, locale).format(GregorianCalendar(year, month - 1, 15).time).withLatinDigits()

    /** The device's country decides between 12 and 24 hours. */
    fun timeOfDay(ms: Long): String {
        val local = Locale.forLanguageTag("${locale.language}-${Locale.getDefault().country}")
        return DateFormat.getTimeInstance(DateFormat.SHORT, local).format(Date(ms)).withLatinDigits()
    }

    /** The name of another language, as it stands at the start of a line. */
    fun nameOf(tag: String): String = Locale.forLanguageTag(tag).getDisplayLanguage(locale).replaceFirstChar { it.titlecase(locale) }

    companion object {
        val english = Language("en", isRightToLeft = false, emptyMap(), LanguageRules("MMM y") { if (it == 1) "one" else "other" })
    }
}

private val pluralCategories = listOf("zero", "one", "two", "few", "many", "other")
private val placeholder = Regex("""\{(\w+)\}""")

private fun String.withLatinDigits() = map { it.digitToIntOrNull()?.digitToChar() ?: it }.joinToString("")
