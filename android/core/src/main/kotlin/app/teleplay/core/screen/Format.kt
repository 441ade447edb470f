package app.teleplay.core.screen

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
    val minutes = (ms + 30_000) / 60_000
    return when {
        minutes < 10 -> formatTime(ms)
        minutes < 60 -> "$minutes min"
        minutes % 60 == 0L -> "${minutes / 60} h"
        else -> "${minutes / 60} h ${minutes % 60} min"
    }
}

fun formatSize(bytes: Long): String = when {
    bytes >= 999_500_000 -> "%.1f GB".format(Locale.ROOT, bytes / 1e9)
    bytes >= 999_500 -> "%.0f MB".format(Locale.ROOT, bytes / 1e6)
    else -> "%.0f kB".format(Locale.ROOT, ceil(bytes / 1e3))
}

internal fun countOf(count: Int, noun: String, plural: String = noun + "s") = if (count == 1) "1 $noun" else "%,d $plural".format(Locale.ROOT, count)

internal fun onOff(value: Boolean) = if (value) "On" else "Off"
