package app.teleplay.android

import androidx.media3.common.text.Cue
import androidx.media3.extractor.text.SubtitleParser
import androidx.media3.extractor.text.webvtt.WebvttParser
import app.teleplay.core.api.Problem
import app.teleplay.core.player.Timed

/** Parses a window of subtitles into cues that do not overlap. */
internal fun parseCues(webVtt: ByteArray): List<Timed<List<Cue>>> = buildList {
    try {
        WebvttParser().parse(webVtt, SubtitleParser.OutputOptions.allCues()) { add(Timed(it.startTimeUs / 1_000, it.endTimeUs / 1_000, it.cues)) }
    } catch (_: RuntimeException) {
        throw Problem(Problem.Kind.Refused, "These subtitles are damaged. Choose others.")
    }
}
