package app.teleplay.android

import androidx.compose.runtime.getValue
import app.teleplay.core.api.json
import app.teleplay.core.state.reduce
import app.teleplay.core.testing.ffmpeg
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.jsonArray
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import java.io.File
import java.util.zip.DeflaterInputStream

const val CLIP_SECONDS = 30

/** What a clip with subtitles inside shows. It is long, so that zlib makes it no longer. */
val insideLine = "Ferry ".repeat(20).trim()

/** The list that the browser's tests use too. */
private val list = json.parseToJsonElement(File("../../internal/testkit/clips/clips.json").readText()).jsonObject

private fun JsonObject.text(name: String) = get(name)?.jsonPrimitive?.content

/** A kind of film. Each frame shows its number as bars. [change] edits the finished file, which it gets with one character for each byte. */
class Clip(
    val file: String,
    private val args: String,
    private val size: String = "160x90",
    private val rate: String = "25",
    private val remux: String? = null,
    val subtitles: String? = null,
    private val change: (String) -> String = { it },
) {
    val soundTracks = when {
        "-an" in args.split(' ') -> 0

        file.substringAfter('.') in setOf("flv", "dv", "rm") -> 1

        // ffmpeg writes no more
        else -> 2
    }
    val framesPerSecond = rate.split('/').map { it.toDouble() }.reduce(Double::div)

    fun make(directory: File): File {
        File(directory, "inside.srt").writeText("1\n00:00:00,000 --> 00:00:29,000\n$insideLine\n")
        File(directory, "inside.sup").writeBytes(bluRaySubtitles(CLIP_SECONDS))
        val input = checkNotNull(list.text("input")).replace("{size}", size).replace("{rate}", rate).replace("{seconds}", "$CLIP_SECONDS")
        val tracks = subtitles?.let { " -fix_sub_duration -i inside.$it -map 0 -map 1 -map 1 -map 2" } ?: (" -map 0" + " -map 1".repeat(soundTracks))
        val encoded = ffmpeg(directory, "first-$file", "$input$tracks $args")
        val made = remux?.let { ffmpeg(directory, file, "-i ${encoded.name} -map 0 -c copy $it") } ?: encoded
        return made.apply { writeText(change(readText(Charsets.ISO_8859_1)), Charsets.ISO_8859_1) }
    }
}

private fun bytes(hex: String) = String(hex.replace(" ", "").hexToByteArray(), Charsets.ISO_8859_1)

private fun number(value: Int, length: Int) = bytes(value.toString(16).padStart(2 * length, '0'))

/** A track with this title has room for an element that ffmpeg cannot write. */
private val room = "x".repeat(60)

private fun String.inPlaceOfTitle(element: String): String {
    val title = bytes("536e bc") + room
    val rest = title.length - element.length - 2
    check(title in this)
    return replace(title, element + bytes("ec") + number(0x80 + rest, 1) + number(0, rest))
}

/** Lets the first SeekHead name a second one at the end in place of the index, as mkvpropedit does when it needs room. */
private fun withSecondSeekHead(film: String): String {
    val segment = film.indexOf(bytes("18538067")) + 12
    val at = film.indexOf(bytes("53ab84 1c53bb6b 53ac83"))
    val second = bytes("114d9b74 90 4dbb 8d") + film.substring(at, at + 13)
    return film.replaceRange(at, at + 13, bytes("53ab84 114d9b74 53ac83") + number(film.length - segment, 3))
        .replaceRange(segment - 7, segment, number(film.length + second.length - segment, 7)) + second
}

private fun withCompressedText(film: String): String {
    val packed = String(DeflaterInputStream(insideLine.byteInputStream()).readBytes(), Charsets.ISO_8859_1)
    return film.inPlaceOfTitle(bytes("6d80 86 6240 83 5034 80")).replace(insideLine, packed.padEnd(insideLine.length, Char(0)))
}

/** A .sup file for 1920 × 1080, with a box of the size of two lines every three seconds. */
fun bluRaySubtitles(seconds: Int): ByteArray = (0 until seconds / 3).joinToString("") { n ->
    fun packets(ms: Int, vararg all: Pair<Int, String>) =
        all.joinToString("") { (kind, data) -> "PG" + number(ms * 90, 4) + number(kind, 5) + number(data.length, 2) + data }
    fun screen(count: Int, rest: String) = 0x16 to bytes("0780 0438 10") + number(count, 2) + bytes(rest)
    val window = 0x17 to bytes("0100 0168 0370 04b0 0078")
    val pixels = bytes("04b0 0078") + bytes("00c4b001 0000").repeat(120)
    val picture = 0x15 to bytes("000000c0") + number(pixels.length, 3) + pixels
    packets(n * 3_000, screen(2 * n, "80000001 00000000 0168 0370"), window, 0x14 to bytes("0000 01eb8080ff"), picture, 0x80 to "") +
        packets(n * 3_000 + 2_500, screen(2 * n + 1, "00000000"), window, 0x80 to "")
}.toByteArray(Charsets.ISO_8859_1)

private const val AAC = "-c:a aac -aac_coder fast -b:a 48k"
private const val USUAL = "-c:v libx264 -preset ultrafast -bf 2 -g 50 $AAC"
private const val HDR10 = "-c:v libx265 -preset ultrafast -x265-params log-level=none:keyint=50 -pix_fmt yuv420p10le " +
    "-color_primaries bt2020 -color_trc smpte2084 -colorspace bt2020nc"

val dolbyVision7 = Clip("dolby-vision-7.mkv", "$HDR10 $AAC -write_crc32 0 -metadata:s:v title=$room") {
    it.inPlaceOfTitle(bytes("41e4 a2 41e7 84 64766343 41ed 98 0100 0e37 60") + number(0, 19))
}

/** The browser's clips, and those that only Media3 has trouble with. */
val clips: List<Clip> = list.getValue("clips").jsonArray.map { it.jsonObject }.map { clip ->
    val (file, args, size, rate) = listOf("file", "args", "size", "rate").map { checkNotNull(clip.text(it)) }
    Clip(file, args, size, rate, clip.text("remux"))
} + listOf(
    Clip("second-seek-head.mkv", "$USUAL -write_crc32 0", change = ::withSecondSeekHead),
    Clip("interrupted-recording.mp4", "$USUAL -movflags frag_keyframe+empty_moov+skip_trailer"),
    Clip("h264-aac.flv", USUAL),
    Clip("compressed-text.mkv", "$USUAL -c:s copy -write_crc32 0 -metadata:s:s title=$room", subtitles = "srt", change = ::withCompressedText),
    Clip("pgs.mkv", "$USUAL -c:s copy", subtitles = "sup"),
    Clip("vobsub.mkv", "$USUAL -c:s dvdsub -s:s 1920x1080", subtitles = "sup"),
    dolbyVision7,
)
