package app.teleplay.android

import android.media.MediaCodecInfo
import android.media.MediaCodecInfo.CodecProfileLevel
import android.media.MediaFormat
import androidx.media3.common.MimeTypes
import androidx.media3.exoplayer.mediacodec.MediaCodecUtil
import org.junit.rules.ExternalResource
import org.robolectric.shadows.MediaCodecInfoBuilder
import org.robolectric.shadows.ShadowMediaCodec
import org.robolectric.shadows.ShadowMediaCodecList
import java.nio.ByteBuffer
import java.util.concurrent.ConcurrentLinkedQueue

/** The decoders of a stick without Dolby and DTS. */
val fewDecoders = listOf(MimeTypes.VIDEO_H264, MimeTypes.AUDIO_AAC)

/** Gives the device decoders for these [types]. They decode nothing, and record the frames that they get. */
class StandInDecoders(private val types: List<String> = fewDecoders) : ExternalResource() {
    val samples = ConcurrentLinkedQueue<ByteArray>()

    /** The [fingerprint] of each frame. */
    val frames: List<List<Byte>> get() = samples.map(::fingerprint)

    /** Calls nothing of Media3, so that it also works beside the shrunk app. */
    fun install() = types.forEach { type ->
        add(type, profiles[type] ?: 1) { input, _ -> ByteArray(input.remaining()).also(input::get).let { if (type.startsWith("video")) samples += it } }
    }

    override fun before() {
        install()
        MediaCodecUtil.clearDecoderInfoCache()
    }

    override fun after() = MediaCodecUtil.clearDecoderInfoCache()

    private fun add(type: String, profile: Int, process: (ByteBuffer, ByteBuffer) -> Unit) {
        val name = "test.${type.replace('/', '.')}"
        val level = CodecProfileLevel().also {
            it.profile = profile
            it.level = CodecProfileLevel.AVCLevel4
        }
        val capabilities = MediaCodecInfoBuilder.CodecCapabilitiesBuilder.newBuilder()
            .setMediaFormat(MediaFormat().apply { setString(MediaFormat.KEY_MIME, type) })
            .setProfileLevels(arrayOf(level))
        if (type.startsWith("video")) capabilities.setColorFormats(intArrayOf(MediaCodecInfo.CodecCapabilities.COLOR_FormatYUV420Flexible))
        ShadowMediaCodecList.addCodec(MediaCodecInfoBuilder.newBuilder().setName(name).setCapabilities(capabilities.build()).build())
        ShadowMediaCodec.addDecoder(name, ShadowMediaCodec.CodecConfig(100_000, 100_000) { input, output -> process(input, output) })
    }
}

private val profiles = mapOf(
    MimeTypes.AUDIO_AAC to CodecProfileLevel.AACObjectLC,
    MimeTypes.VIDEO_H265 to CodecProfileLevel.HEVCProfileMain10,
    MimeTypes.VIDEO_DOLBY_VISION to CodecProfileLevel.DolbyVisionProfileDvheDtb,
)

/** The last bytes of a frame of H.264 are the same in each container. */
fun fingerprint(frame: ByteArray): List<Byte> = frame.takeLast(400)
