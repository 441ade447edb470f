package app.teleplay.core.api

import app.teleplay.core.store.TrackName
import kotlinx.serialization.Serializable
import java.util.Locale

/** A subtitle file of a film, as the server lists it. It arrives as WebVTT, unless it has a [rawType]: see [rawSubtitleOf]. */
@Serializable
data class Subtitle(
    val id: Int,
    val label: String = "",
    val language: String? = null,
    val languageName: String? = null,
    val forced: Boolean = false,
    val rawType: String? = null,
    val purpose: TrackPurpose? = null,
    /** The path of the text with times that fit the film. Downloads of earlier apps have none. */
    val url: String? = null,
    /** How the server has corrected the times, or "" if it has not. Only a download has it here, because it arrives with the text. */
    val timing: String = "",
    /** Whether the player asks for the file's own times. */
    val original: Boolean = false,
) {
    val path: String get() = url?.takeUnless { original } ?: "/api/subtitles/$id"
    val mimeType: String get() = rawType ?: "text/vtt"

    /** The server's label begins with the language in English, which the menu shows in the viewer's language. */
    val name: TrackName
        get() {
            val start = languageName ?: language?.let { Locale.forLanguageTag(it).getDisplayLanguage(Locale.ENGLISH) } ?: "Subtitles"
            val rest = label.removePrefix(start).filter { it !in "()" }.trim()
            return TrackName(language?.let(::languageCode), if (rest == "forced") TrackName.FORCED else rest.ifEmpty { null })
        }
}

/** The text of a subtitle file, with its [Subtitle.timing]. */
class SubtitleText(val bytes: ByteArray, val timing: String)

/** The codes and names of all languages, with the code of two letters for each. */
internal val languageCodes: Map<String, String> by lazy {
    val inFileNames = mapOf("ger" to "de", "fre" to "fr", "dut" to "nl", "cze" to "cs", "gre" to "el", "chi" to "zh", "per" to "fa", "rum" to "ro")
    inFileNames + Locale.getISOLanguages().flatMap { code ->
        val locale = Locale.forLanguageTag(code)
        listOf(code, locale.isO3Language, locale.getDisplayLanguage(Locale.ENGLISH), locale.getDisplayLanguage(locale)).map { it.lowercase() to code }
    }
}

/** Returns a language as Media3 names it, for example "de" for "ger", and "pt-br" for "pt-BR". */
internal fun languageCode(tag: String): String = tag.lowercase().let { languageCodes[it] ?: it }
