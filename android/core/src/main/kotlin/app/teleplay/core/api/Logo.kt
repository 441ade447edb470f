package app.teleplay.core.api

import okio.ByteString.Companion.decodeBase64

/**
 * TMDB's logo: one SVG [path] in a box of [width] and [height], filled from left to right with [colors] (the place from 0 to 1, and ARGB).
 * It is a trademark, so the app does not contain it, and gets it from the server.
 */
data class Logo(val width: Float, val height: Float, val path: String, val colors: List<Pair<Float, Long>>)

/** Returns the logo in an SVG as a data URL, or null if that is no single path with a gradient. */
fun parseLogo(dataUrl: String): Logo? {
    val svg = dataUrl.substringAfter(",").decodeBase64()?.utf8().orEmpty()
    fun tags(name: String) = svg.split("<$name ").drop(1).map { " " + it.substringBefore(">") }
    fun String.attribute(name: String) = substringAfter(" $name=\"", "").substringBefore("\"")
    val box = tags("svg").firstOrNull().orEmpty().attribute("viewBox").split(" ").mapNotNull { it.toFloatOrNull() }
    val path = tags("path").singleOrNull().orEmpty().attribute("d")
    val colors = tags("stop").map {
        val place = it.attribute("offset").toFloatOrNull()?.takeIf { offset -> offset in 0f..1f } ?: return null
        val color = it.attribute("stop-color").takeIf(hexColor::matches) ?: return null
        place to (color.drop(1).toLong(16) or OPAQUE)
    }
    val hasSize = box.size == 4 && box.take(2).all { it == 0f } && box.drop(2).all { it in 1f..MAX_SIDE }
    return if (hasSize && pathData.matches(path) && colors.size > 1) Logo(box[2], box[3], path, colors) else null
}

private val hexColor = Regex("#[0-9a-fA-F]{6}")
private val pathData = Regex("[Mm][-0-9.,\\sMmLlHhVvCcSsQqTtAaZz]+")
private const val OPAQUE = 0xFF000000
private const val MAX_SIDE = 10_000f
