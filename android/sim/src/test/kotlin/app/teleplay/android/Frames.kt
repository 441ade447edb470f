package app.teleplay.android

import android.os.Handler
import android.os.Looper
import androidx.media3.common.Format
import androidx.media3.common.MimeTypes
import androidx.media3.exoplayer.ExoPlayer
import app.teleplay.core.state.reduce
import app.teleplay.core.testing.ffmpeg
import org.robolectric.Shadows.shadowOf
import java.io.File
import java.nio.ByteBuffer
import java.nio.ByteOrder
import java.util.concurrent.CountDownLatch

private val codecNames = mapOf(
    MimeTypes.VIDEO_H264 to "h264",
    MimeTypes.VIDEO_H265 to "hevc",
    MimeTypes.VIDEO_AV1 to "libdav1d",
    MimeTypes.VIDEO_VP9 to "vp9",
    MimeTypes.VIDEO_MP4V to "mpeg4",
    MimeTypes.VIDEO_MPEG2 to "mpeg2video",
    MimeTypes.VIDEO_H263 to "h263",
)

/** The decoders of a well-equipped television. */
val manyDecoders = codecNames.keys.toList() + "mp4a-latm mpeg mpeg-L2 opus vorbis flac ac3 eac3 vnd.dts true-hd".split(' ').map { "audio/$it" }

/** Decodes a keyframe of a [Clip] with ffmpeg, and reads its number from its bars. IVF is a container for any codec. */
fun frameNumber(directory: File, format: Format, sample: ByteArray): Int {
    val headers = format.initializationData.takeUnless { format.sampleMimeType in setOf(MimeTypes.VIDEO_AV1, MimeTypes.VIDEO_VP9) }.orEmpty()
    val frame = (headers + sample).reduce(ByteArray::plus)
    val ivf = ByteBuffer.allocate(44).order(ByteOrder.LITTLE_ENDIAN).put("DKIF".toByteArray()).putShort(6, 32).putInt(16, 25).putInt(20, 1)
    File(directory, "frame.ivf").writeBytes(ivf.putInt(32, frame.size).array() + frame)
    val filter = "transpose=clock:passthrough=landscape,format=gray,scale=20:4:flags=neighbor"
    val bars = ffmpeg(directory, "frame.raw", "-y -c:v ${codecNames[format.sampleMimeType]} -i frame.ivf -vf $filter -f rawvideo").readBytes()
    return (0 until 20).sumOf { if (bars[it].toUByte() > 100u) 1 shl it else 0 }
}

/** The longest time between two keyframes of a film, in seconds. */
fun keyframeInterval(film: File): Double {
    val lines = ffmpeg(checkNotNull(film.parentFile), "keyframes.txt", "-y -i ${film.name} -map 0:v -c copy -f framecrc").readLines()
    val unit = lines.first { it.startsWith("#tb") }.substringAfter(": ").split('/').map { it.toDouble() }.reduce(Double::div)
    val keyframes = lines.filter { !it.startsWith("#") && it.substringAfter("F=0x", "1").substringBefore(',').toInt(16) % 2 == 1 }
    return keyframes.map { it.split(',')[1].trim().toLong() * unit }.zipWithNext { a, b -> b - a }.max()
}

/** Returns the first sample that reaches the decoder after [seek]. The player's thread waits meanwhile, so no sample from before counts. */
fun StandInDecoders.firstSampleAfter(player: ExoPlayer, seek: () -> Unit): ByteArray {
    val (sent, cleared) = CountDownLatch(1) to CountDownLatch(1)
    val thread = Handler(player.playbackLooper).apply { post { sent.await() } }
    try {
        seek()
        shadowOf(Looper.getMainLooper()).idle()
        thread.post {
            samples.clear()
            cleared.countDown()
        }
    } finally {
        sent.countDown()
    }
    return await("a sample after the seek") { if (cleared.count == 0L) samples.peek() else null }
}
