package app.teleplay.core.api

import app.teleplay.core.testing.film
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.TestFactory

class SubtitleTest {
    @TestFactory
    fun `the subtitles of Amélie 2001 mkv`() = table(
        "Amélie.2001.srt" to "null null",
        "Ame\u0301lie.2001.DE.SRT" to "de null",
        "amélie.2001.ger.forced.ass" to "de Forced",
        "Amélie.2001.English (SDH).vtt" to "en SDH",
        "Amélie.20012.srt" to null,
        "Amélie.2001.nfo" to null,
    ) { name, expected ->
        assertEquals(expected, rawSubtitleOf(film(1, "Amélie.2001"), MediaFile(2, name, 100))?.name?.let { "${it.language} ${it.label}" })
    }

    @TestFactory
    fun `subtitles as people save them`() = table(
        "UTF-8 de" to "Grüße",
        "UTF-8 en" to "\uFEFFGrüße",
        "UTF-16LE en" to "\uFEFFПривет",
        "UTF-16BE en" to "\uFEFFGrüße",
        "windows-1252 de" to "„Grüße“",
        "windows-1251 ru" to "Привет",
        "windows-1250 pl" to "Cześć",
        "Shift_JIS ja" to "こんにちは",
    ) { saved, text ->
        val (encoding, language) = saved.split(' ')
        assertEquals(text.removePrefix("\uFEFF"), subtitleToUtf8(text.toByteArray(charset(encoding)), language).decodeToString())
    }
}
