package app.teleplay.android

import androidx.media3.common.Format
import androidx.media3.common.MimeTypes
import androidx.media3.extractor.text.DefaultSubtitleParserFactory
import androidx.media3.extractor.text.SubtitleParser

private val pictureTypes = setOf(MimeTypes.APPLICATION_PGS, MimeTypes.APPLICATION_VOBSUB)

/**
 * Media3 decodes all subtitle tracks while it loads a film, and the twenty of a Blu-ray stall a television. This factory leaves those of
 * discs to the renderer, which gets only the chosen track.
 */
internal class TextOnlyParsers(private val all: SubtitleParser.Factory = DefaultSubtitleParserFactory()) : SubtitleParser.Factory by all {
    override fun supportsFormat(format: Format) = format.sampleMimeType !in pictureTypes && all.supportsFormat(format)
}
