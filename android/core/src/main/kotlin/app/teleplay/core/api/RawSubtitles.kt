package app.teleplay.core.api

import java.text.Normalizer

// A stored download may have subtitle files that the server has not converted. Only such downloads need this file.

private val subtitleTypes = mapOf("srt" to "application/x-subrip", "vtt" to "text/vtt", "ass" to "text/x-ssa", "ssa" to "text/x-ssa")
private const val MAX_SUBTITLE_BYTES = 8 shl 20

/** Returns null unless [file] is a subtitle file whose name begins with that of [film]. */
fun rawSubtitleOf(film: MediaFile, file: MediaFile): Subtitle? {
    fun base(name: String) = Normalizer.normalize(name.substringBeforeLast('.'), Normalizer.Form.NFC) + "."
    val type = subtitleTypes[file.fileName.substringAfterLast('.').lowercase()] ?: return null
    val (filmBase, fileBase) = base(film.fileName) to base(file.fileName)
    if (!fileBase.startsWith(filmBase, ignoreCase = true) || file.fileSize > MAX_SUBTITLE_BYTES) return null
    val tags = fileBase.drop(filmBase.length).split('.', '-', '_', ' ', '(', ')', '[', ']').filter { it.isNotEmpty() }
    val language = tags.find { it.lowercase() in languageCodes }
    return Subtitle(file.id, tags.filter { it != language }.joinToString(" "), language?.let(::languageCode), rawType = type)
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
