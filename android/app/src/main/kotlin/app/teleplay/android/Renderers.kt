package app.teleplay.android

import android.content.Context
import android.os.Looper
import androidx.media3.common.Format
import androidx.media3.common.MimeTypes
import androidx.media3.exoplayer.DefaultRenderersFactory
import androidx.media3.exoplayer.ForwardingRenderer
import androidx.media3.exoplayer.Renderer
import androidx.media3.exoplayer.audio.AudioSink
import androidx.media3.exoplayer.audio.ForwardingAudioSink
import androidx.media3.exoplayer.mediacodec.MediaCodecSelector
import androidx.media3.exoplayer.text.TextOutput
import androidx.media3.exoplayer.text.TextRenderer

/** ExoPlayer's renderers, with settings that can change without a new player. */
internal class Renderers(context: Context) : DefaultRenderersFactory(context) {
    @Volatile var software = false

    @Volatile var passthrough = true

    @Volatile var subtitleDelayMs = 0

    init {
        setEnableDecoderFallback(true)
        setMediaCodecSelector { type, secure, tunneling ->
            (if (software) MediaCodecSelector.PREFER_SOFTWARE else MediaCodecSelector.DEFAULT).getDecoderInfos(type, secure, tunneling)
        }
    }

    override fun buildTextRenderers(context: Context, output: TextOutput, looper: Looper, mode: Int, out: ArrayList<Renderer>) {
        @Suppress("DEPRECATION") // Media3 has no other way to decode only the chosen track; see TextOnlyParsers
        val text = TextRenderer(output, looper).apply { experimentalSetLegacyDecodingEnabled(true) }
        out += object : ForwardingRenderer(text) {
            /** The film ends with its picture and sound, also if the subtitles have later lines. */
            override fun isEnded() = super.isEnded() || isReady

            override fun render(positionUs: Long, elapsedUs: Long) = super.render(positionUs - subtitleDelayMs * 1_000L, elapsedUs)
        }
    }

    override fun buildAudioSink(context: Context, floatOutput: Boolean, playbackParameters: Boolean): AudioSink =
        object : ForwardingAudioSink(checkNotNull(super.buildAudioSink(context, floatOutput, playbackParameters))) {
            override fun supportsFormat(format: Format) = getFormatSupport(format) != AudioSink.SINK_FORMAT_UNSUPPORTED

            override fun getFormatSupport(format: Format) =
                if (passthrough || format.sampleMimeType == MimeTypes.AUDIO_RAW) super.getFormatSupport(format) else AudioSink.SINK_FORMAT_UNSUPPORTED
        }
}
