package app.teleplay.android

import android.media.MediaCodecInfo.CodecProfileLevel
import android.net.Uri
import androidx.media3.common.C
import androidx.media3.common.Format
import androidx.media3.common.MimeTypes
import androidx.media3.extractor.Extractor
import androidx.media3.extractor.ExtractorOutput
import androidx.media3.extractor.ExtractorsFactory
import androidx.media3.extractor.ForwardingExtractor
import androidx.media3.extractor.ForwardingExtractorOutput
import androidx.media3.extractor.ForwardingExtractorsFactory
import androidx.media3.extractor.ForwardingTrackOutput
import androidx.media3.extractor.TrackOutput

/**
 * Profiles 7 and 8 of Dolby Vision have a base layer of plain HEVC. Media3 gives it to an HEVC decoder only for profile 8, and only if the device
 * lacks Dolby Vision. With these extractors it does so for profile 7 too, and unless Dolby Vision is [allowed] on every device.
 */
internal fun ExtractorsFactory.withBaseLayers(allowed: Boolean): ExtractorsFactory = object : ForwardingExtractorsFactory(this) {
    override fun createExtractors(uri: Uri, headers: Map<String, List<String>>) =
        super.createExtractors(uri, headers).map<Extractor, Extractor> { BaseLayerExtractor(it, allowed) }.toTypedArray()
}

private class BaseLayerExtractor(extractor: Extractor, private val allowed: Boolean) : ForwardingExtractor(extractor) {
    override fun init(output: ExtractorOutput) = super.init(
        object : ForwardingExtractorOutput(output) {
            override fun track(id: Int, type: Int): TrackOutput = super.track(id, type).let { if (type == C.TRACK_TYPE_VIDEO) VideoOutput(it) else it }
        },
    )

    private inner class VideoOutput(track: TrackOutput) : ForwardingTrackOutput(track) {
        override fun format(format: Format) =
            super.format(if (needsBaseLayer(format)) format.buildUpon().setSampleMimeType(MimeTypes.VIDEO_H265).setCodecs(null).build() else format)
    }

    /** The codec has a name like "dvhe.07.06". */
    private fun needsBaseLayer(format: Format) = when (format.codecs?.takeIf { format.sampleMimeType == MimeTypes.VIDEO_DOLBY_VISION }?.drop(5)?.take(2)) {
        "07" -> !allowed || !decodesProfile7()
        "08" -> !allowed
        else -> false
    }
}

private fun decodesProfile7() = decodersOf(MimeTypes.VIDEO_DOLBY_VISION).any { decoder ->
    decoder.profileLevels.any { it.profile == CodecProfileLevel.DolbyVisionProfileDvheDtb }
}
