package app.teleplay.core.screen

import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import java.util.Locale
import kotlin.math.ceil

/** Returns a time like "4:05" or "1:04:05". */
fun formatTime(ms: Long): String {
    val seconds = ms.coerceAtLeast(0) / 1_000
    val (hours, minutes) = seconds / 3_600 to seconds / 60 % 60
    return if (hours > 0) "%d:%02d:%02d".format(Locale.ROOT, hours, minutes, seconds % 60) else "%d:%02d".format(Locale.ROOT, minutes, seconds % 60)
}

/** Returns a length like "45 min" or "1 h 5 min", and one below ten minutes like "4:05". */
fun formatLength(ms: Long): String {
    val (hours, minutes) = hoursAndMinutes(ms)
    return when {
        hours == 0L && minutes < 10 -> formatTime(ms)
        hours == 0L -> t("{minutes} min", "minutes" to minutes)
        minutes == 0L -> t("{hours} h", "hours" to hours)
        else -> t("{hours} h {minutes} min", "hours" to hours, "minutes" to minutes)
    }
}

internal fun formatTimeLeft(ms: Long): String {
    val (hours, minutes) = hoursAndMinutes(ms)
    return when {
        hours == 0L && minutes < 10 -> t("{time} left", "time" to formatTime(ms))
        hours == 0L -> t("{minutes} min left", "minutes" to minutes)
        minutes == 0L -> t("{hours} h left", "hours" to hours)
        else -> t("{hours} h {minutes} min left", "hours" to hours, "minutes" to minutes)
    }
}

private fun hoursAndMinutes(ms: Long) = ((ms + 30_000) / 60_000).let { it / 60 to it % 60 }

fun formatSize(bytes: Long): String = when {
    bytes >= 999_500_000 -> t("{number} GB", "number" to currentLanguage.number(bytes / 1e9, decimals = 1))
    bytes >= 999_500 -> t("{number} MB", "number" to (bytes + 500_000) / 1_000_000)
    else -> t("{number} kB", "number" to ceil(bytes / 1e3))
}

/** The first [index] is 0. */
fun formatPlace(index: Int, total: Int) = t("{number} of {total}", "number" to index + 1, "total" to total)

/** Makes a line like "2020 · Drama", in which a name in another script does not move its neighbours. */
fun List<String>.joinFacts(separator: String = " · ") = singleOrNull() ?: currentLanguage.join(this, separator)

internal fun formatPercent(percent: Int) = t("{percent} %", "percent" to percent)

internal fun fileCount(count: Int) = plural(count, "{count} file", "{count} files")

internal fun episodeCount(count: Int) = plural(count, "{count} episode", "{count} episodes")

internal fun onOff(value: Boolean) = if (value) t("On") else t("Off")
