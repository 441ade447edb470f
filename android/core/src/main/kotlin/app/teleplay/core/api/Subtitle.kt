package app.teleplay.core.api

import java.text.Normalizer
import java.util.Locale

/** A subtitle file beside a film. [tags] are the words between the film's name and the extension, such as "en" and "forced". */
data class Subtitle(val file: MediaFile, val mimeType: String, val tags: List<String>) {
    /** The language as a code of two letters, or null. */
    val language: String? get() = tags.firstNotNullOfOrNull { languageCodes[it.lowercase()] }

    /** The tags besides the language, or null. */
    val label: String? get() = (tags - setOfNotNull(tags.find { it.lowercase() in languageCodes })).joinToString(" ").ifEmpty { null }
}

private val subtitleTypes = mapOf("srt" to "application/x-subrip", "vtt" to "text/vtt", "ass" to "text/x-ssa", "ssa" to "text/x-ssa")

private const val MAX_SUBTITLE_BYTES = 8 shl 20

/** The codes and names of all languages, with the code of two letters for each. */
private val languageCodes: Map<String, String> by lazy {
    val inFileNames = mapOf("ger" to "de", "fre" to "fr", "dut" to "nl", "cze" to "cs", "gre" to "el", "chi" to "zh", "per" to "fa", "rum" to "ro")
    inFileNames + Locale.getISOLanguages().flatMap { code ->
        val locale = Locale.forLanguageTag(code)
        listOf(code, locale.isO3Language, locale.getDisplayLanguage(Locale.ENGLISH), locale.getDisplayLanguage(locale)).map { it.lowercase() to code }
    }
}

/** Returns a language as Media3 names it, for example "de" for "ger", and "pt-br" for "pt-BR". */
internal fun languageCode(tag: String): String = tag.lowercase().let { languageCodes[it] ?: it }

/** Returns null if [file] is no subtitle file of [film]. */
fun subtitleOf(film: MediaFile, file: MediaFile): Subtitle? {
    fun base(name: String) = Normalizer.normalize(name.substringBeforeLast('.'), Normalizer.Form.NFC) + "."
    val type = subtitleTypes[file.fileName.substringAfterLast('.').lowercase()] ?: return null
    val (filmBase, fileBase) = base(film.fileName) to base(file.fileName)
    if (!fileBase.startsWith(filmBase, ignoreCase = true) || file.fileSize > MAX_SUBTITLE_BYTES) return null
    return Subtitle(file, type, fileBase.drop(filmBase.length).split('.', '-', '_', ' ', '(', ')', '[', ']').filter { it.isNotEmpty() })
}

private val legacyEncodings = mapOf(
    "windows-1250" to "bs cs hr hu pl ro sk sl sq",
    "windows-1251" to "be bg mk ru sr uk",
    "windows-1253" to "el",
    "windows-1254" to "tr",
    "windows-1255" to "he iw",
    "windows-1256" to "ar fa ur",
    "windows-1257" to "et lt lv",
    "Shift_JIS" to "ja",
    "EUC-KR" to "ko",
    "GB18030" to "zh",
)

/** Converts a subtitle file to UTF-8. A file that is not Unicode is read in the usual old encoding of [language]. */
fun subtitleToUtf8(bytes: ByteArray, language: String): ByteArray {
    val start = bytes.take(2).map { it.toInt() and 0xff }
    val text = if (start == listOf(0xff, 0xfe) || start == listOf(0xfe, 0xff)) {
        String(bytes, Charsets.UTF_16)
    } else {
        try {
            bytes.decodeToString(throwOnInvalidSequence = true)
        } catch (_: CharacterCodingException) {
            String(bytes, charset(legacyEncodings.entries.find { language in it.value.split(' ') }?.key ?: "windows-1252"))
        }
    }
    return text.removePrefix("\uFEFF").encodeToByteArray()
}
