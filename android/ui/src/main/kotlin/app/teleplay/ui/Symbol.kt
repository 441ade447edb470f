package app.teleplay.ui

import androidx.compose.foundation.Image
import androidx.compose.foundation.layout.size
import androidx.compose.runtime.Composable
import androidx.compose.runtime.remember
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.ColorFilter
import androidx.compose.ui.graphics.SolidColor
import androidx.compose.ui.graphics.StrokeCap
import androidx.compose.ui.graphics.StrokeJoin
import androidx.compose.ui.graphics.vector.ImageVector
import androidx.compose.ui.graphics.vector.addPathNodes
import androidx.compose.ui.unit.Dp
import androidx.compose.ui.unit.dp
import app.teleplay.core.state.Icon

@Composable
internal fun Symbol(icon: Icon, modifier: Modifier = Modifier, color: Color = Colors.text, size: Dp = 22.dp) {
    val image = remember(icon) {
        val paint = SolidColor(Color.Black)
        val fill = paint.takeIf { icon in setOf(Icon.Play, Icon.Pause, Icon.Next, Icon.Previous, Icon.Star, Icon.Heart) }
        ImageVector.Builder(defaultWidth = 24.dp, defaultHeight = 24.dp, viewportWidth = 24f, viewportHeight = 24f, autoMirror = icon in mirroredIcons)
            .addPath(
                addPathNodes(outline(icon)),
                fill = fill,
                stroke = paint,
                strokeLineWidth = 2f,
                strokeLineCap = StrokeCap.Round,
                strokeLineJoin = StrokeJoin.Round,
            )
            .build()
    }
    Image(image, null, modifier.size(size), colorFilter = ColorFilter.tint(color))
}

/** These follow the direction of reading. The player's icons follow its timeline. */
private val mirroredIcons = setOf(Icon.Back, Icon.Sort, Icon.Chapters)

private fun circle(x: Double, y: Double, r: Double) = "M${x - r} ${y}a$r $r 0 1 0 ${2 * r} 0a$r $r 0 1 0 ${-2 * r} 0"

/** An SVG path in a square of 24. */
private fun outline(icon: Icon): String = when (icon) {
    Icon.Home -> "M4 11L12 4L20 11V20H14V14H10V20H4Z"
    Icon.Folder -> "M3 6H9L11 8H21V19H3Z"
    Icon.Search -> circle(10.5, 10.5, 6.0) + "M15 15L20 20"
    Icon.Download -> "M12 4V15M7 10L12 15L17 10M5 20H19"
    Icon.Settings -> "M4 7H12M18 7H20M4 17H6M12 17H20" + circle(15.0, 7.0, 2.5) + circle(9.0, 17.0, 2.5)
    Icon.Person -> circle(12.0, 8.0, 3.5) + "M5 20Q6 14 12 14Q18 14 19 20"
    Icon.Film -> "M3 5H21V19H3ZM10 9L15 12L10 15Z"
    Icon.Series -> "M3 9H21V20H3ZM6 5H18"
    Icon.Music -> "M9 17V6L19 4V15" + circle(6.5, 17.5, 2.5) + circle(16.5, 15.5, 2.5)
    Icon.Photo -> "M3 5H21V19H3ZM3 17L9 11L14 16L17 13L21 17"
    Icon.Document -> "M6 3H14L19 8V21H6ZM14 3V8H19"
    Icon.Play -> "M8 5L19 12L8 19Z"
    Icon.Pause -> "M7 5H9V19H7ZM15 5H17V19H15Z"
    Icon.Next -> "M6 6L15 12L6 18ZM18 6V18"
    Icon.Previous -> "M18 6L9 12L18 18ZM6 6V18"
    Icon.Rewind -> "M5 13A7 7 0 1 0 12 6H7M10 3L7 6L10 9"
    Icon.Forward -> "M19 13A7 7 0 1 1 12 6H17M14 3L17 6L14 9"
    Icon.Sleep -> "M10 4A8.2 8.2 0 1 0 20 14A7.5 7.5 0 0 1 10 4Z"
    Icon.Subtitles -> "M3 5H21V19H3ZM7 12H9M13 12H17M7 15.5H13"
    Icon.Sound -> "M4 9H8L13 5V19L8 15H4ZM17 8Q20 12 17 16"
    Icon.Speed -> "M5 18A9 9 0 1 1 19 18M12 13L16 8"
    Icon.Chapters -> "M4 6H5M9 6H20M4 12H5M9 12H20M4 18H5M9 18H20"
    Icon.Shuffle -> "M3 7H7L15 17H20M3 17H7L15 7H20M18 4L21 7L18 10M18 14L21 17L18 20"
    Icon.Repeat -> "M4 12V7H20M17 4L20 7L17 10M20 12V17H4M7 14L4 17L7 20"
    Icon.Lock -> "M6 11H18V20H6ZM8 11V8A4 4 0 0 1 16 8V11"
    Icon.Close -> "M6 6L18 18M18 6L6 18"
    Icon.Back -> "M20 12H5M11 6L5 12L11 18"
    Icon.More -> circle(12.0, 5.0, 0.8) + circle(12.0, 12.0, 0.8) + circle(12.0, 19.0, 0.8)
    Icon.Check -> "M5 13L10 18L19 7"
    Icon.Star -> "M12 4L14.3 9.5L20 10L15.6 13.8L17 19.5L12 16.4L7 19.5L8.4 13.8L4 10L9.7 9.5Z"
    Icon.Heart -> "M12 19L5.5 12.5A4 4 0 0 1 12 7.8A4 4 0 0 1 18.5 12.5Z"
    Icon.Space -> "M4 11V16H20V11"
    Icon.Backspace -> "M9 5H21V19H9L3 12ZM12 9.5L17 14.5M17 9.5L12 14.5"
    Icon.Kept -> "M4 11L12 4L20 11V20H4ZM12 10V16M9.5 13.5L12 16L14.5 13.5"
    Icon.Versions -> "M12 4L21 9L12 14L3 9ZM3 14.5L12 19.5L21 14.5"
    Icon.Sort -> "M4 7H20M4 12H15M4 17H10"
    Icon.Microphone -> "M9 6A3 3 0 0 1 15 6V11A3 3 0 0 1 9 11ZM5.5 11A6.5 6.5 0 0 0 18.5 11M12 18V21"
    Icon.Keyboard -> "M3 6H21V18H3ZM7 10H7.2M12 10H12.2M17 10H17.2M8 14H16"
    Icon.Server -> "M4 4H20V10H4ZM4 14H20V20H4ZM8 7H8.2M8 17H8.2"
    Icon.Add -> "M12 5V19M5 12H19"
    Icon.Later -> circle(12.0, 12.0, 8.5) + "M12 7.5V12L15 14"
    Icon.Playlist -> "M4 6H20M4 12H11M4 18H11M15.5 12L20.5 15.5L15.5 19Z"
    Icon.Info -> circle(12.0, 12.0, 8.5) + "M12 11.5V16M12 8V8.1"
    Icon.Edit -> "M4 20L5 15L16 4L20 8L9 19Z"
    Icon.Delete -> "M4 7H20M9 7V4H15V7M6 7L7 20H17L18 7"
    Icon.Language -> circle(12.0, 12.0, 8.5) + "M3.5 12H20.5M12 3.5Q5 12 12 20.5Q19 12 12 3.5"
    Icon.Up -> "M12 20V5M6 11L12 5L18 11"
    Icon.Down -> "M12 4V19M6 13L12 19L18 13"
}
