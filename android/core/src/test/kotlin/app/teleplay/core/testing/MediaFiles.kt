package app.teleplay.core.testing

import java.io.File

/** Makes a file with ffmpeg. */
fun ffmpeg(directory: File, name: String, arguments: String): File {
    val process = ProcessBuilder("ffmpeg -v error $arguments $name".split(' ')).directory(directory).redirectErrorStream(true).start()
    val output = process.inputStream.reader().readText()
    check(process.waitFor() == 0) { output }
    return File(directory, name)
}

/** An SRT file that shows one line for the first five minutes. */
fun srt(line: String) = "1\n00:00:00,000 --> 00:05:00,000\n$line\n"
