package app.teleplay.android

import android.text.SpannableStringBuilder
import android.text.TextDirectionHeuristics
import androidx.media3.common.text.Cue
import androidx.media3.extractor.text.SubtitleParser
import androidx.media3.extractor.text.webvtt.WebvttParser
import app.teleplay.core.api.Problem
import app.teleplay.core.player.Timed
import app.teleplay.core.text.inEnglish

/** Parses a window of subtitles into cues that do not overlap. */
fun parseCues(webVtt: ByteArray): List<Timed<List<Cue>>> = buildList {
    try {
        WebvttParser().parse(webVtt, SubtitleParser.OutputOptions.allCues()) { add(Timed(it.startTimeUs / 1_000, it.endTimeUs / 1_000, it.cues)) }
    } catch (_: RuntimeException) {
        throw Problem(Problem.Kind.Refused, inEnglish { t("These subtitles are damaged. Choose others.") })
    }
}

/**
 * Media3 lays out each line from the left, even after a right-to-left mark. So a line whose first letter or mark runs from the right gets an
 * embedding of its own, which puts its closing sign on the left.
 */
fun Cue.withDirections(): Cue {
    val lines = SpannableStringBuilder(text ?: return this)
    for (range in filledLine.findAll(lines.toString()).map { it.range }.toList().asReversed()) {
        if (TextDirectionHeuristics.FIRSTSTRONG_LTR.isRtl(lines, range.first, range.last + 1 - range.first)) {
            lines.insert(range.last + 1, END_OF_EMBEDDING).insert(range.first, RIGHT_TO_LEFT_EMBEDDING)
        }
    }
    return buildUpon().setText(lines).build()
}

private val filledLine = Regex("[^\r\n]+")
private const val RIGHT_TO_LEFT_EMBEDDING = "\u202B"
private const val END_OF_EMBEDDING = "\u202C"

/** The part of the picture's height that stays free above the first line. */
private const val TOP_MARGIN = 0.05f

/**
 * Media3 draws cues with line numbers at the very edge of the picture, and cues without a place on top of each other. So the texts at each edge
 * become one cue with a margin. Pictures and placed signs stay where they are.
 */
fun List<Cue>.withMargins(): List<Cue> {
    val (atEdge, placed) = partition { it.text != null && (it.line == Cue.DIMEN_UNSET || it.lineType == Cue.LINE_TYPE_NUMBER) }
    val (top, bottom) = atEdge.sortedBy { it.line }.partition { it.line >= 0 }
    fun List<Cue>.joined() = firstOrNull()?.buildUpon()?.setText(mapNotNull { it.text }.joinTo(SpannableStringBuilder(), "\n"))
    return placed + listOfNotNull(
        top.joined()?.setLine(TOP_MARGIN, Cue.LINE_TYPE_FRACTION)?.setLineAnchor(Cue.ANCHOR_TYPE_START)?.build(),
        bottom.joined()?.setLine(Cue.DIMEN_UNSET, Cue.TYPE_UNSET)?.build(),
    )
}
