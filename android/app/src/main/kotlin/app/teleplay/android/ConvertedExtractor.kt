package app.teleplay.android

import androidx.media3.extractor.Extractor
import androidx.media3.extractor.ExtractorInput
import androidx.media3.extractor.ExtractorOutput
import androidx.media3.extractor.ForwardingExtractorOutput
import androidx.media3.extractor.ForwardingTrackOutput
import androidx.media3.extractor.PositionHolder
import androidx.media3.extractor.SeekMap
import androidx.media3.extractor.SeekPoint
import androidx.media3.extractor.TrackOutput
import androidx.media3.extractor.mp4.FragmentedMp4Extractor
import androidx.media3.extractor.text.SubtitleParser
import app.teleplay.core.stream.ConvertedSource

/**
 * Makes the streams of a converted film look like one file in film time. ExoPlayer then seeks in its buffer as usual, and otherwise opens
 * [source] at the offset that stands for the time.
 */
internal class ConvertedExtractor(private val source: ConvertedSource) : Extractor {
    private lateinit var output: ExtractorOutput
    private var mp4: Extractor? = null
    private var lastUs = 0L

    private val times = object : SeekMap {
        override fun isSeekable() = true

        override fun getDurationUs() = source.durationMs * 1_000

        override fun getSeekPoints(timeUs: Long) = SeekMap.SeekPoints(SeekPoint(timeUs, source.offsetOf(timeUs / 1_000)))
    }

    override fun sniff(input: ExtractorInput) = true

    override fun init(output: ExtractorOutput) {
        this.output = object : ForwardingExtractorOutput(output) {
            override fun track(id: Int, type: Int): TrackOutput = InFilmTime(super.track(id, type))

            override fun seekMap(seekMap: SeekMap) = super.seekMap(times)
        }
    }

    override fun read(input: ExtractorInput, position: PositionHolder): Int {
        val current = mp4 ?: FragmentedMp4Extractor(SubtitleParser.Factory.UNSUPPORTED).also { it.init(output) }
        mp4 = current
        return current.read(input, position).also { if (it == Extractor.RESULT_END_OF_INPUT) source.checkEnd(lastUs / 1_000) }
    }

    /** Each stream begins with its own header. */
    override fun seek(position: Long, timeUs: Long) = release()

    override fun release() {
        mp4?.release()
        mp4 = null
        lastUs = 0
    }

    private inner class InFilmTime(track: TrackOutput) : ForwardingTrackOutput(track) {
        override fun sampleMetadata(timeUs: Long, flags: Int, size: Int, offset: Int, crypto: TrackOutput.CryptoData?) {
            lastUs = source.streamStartUs + timeUs
            super.sampleMetadata(lastUs, flags, size, offset, crypto)
        }
    }
}
