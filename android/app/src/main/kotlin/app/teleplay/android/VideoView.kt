package app.teleplay.android

import android.graphics.Color
import android.util.TypedValue
import android.view.View
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.PaddingValues
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.size
import androidx.compose.runtime.Composable
import androidx.compose.runtime.collectAsState
import androidx.compose.runtime.getValue
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.unit.coerceIn
import androidx.compose.ui.unit.dp
import androidx.compose.ui.viewinterop.AndroidView
import androidx.media3.common.Player
import androidx.media3.common.VideoSize
import androidx.media3.common.text.Cue
import androidx.media3.ui.AspectRatioFrameLayout
import androidx.media3.ui.CaptionStyleCompat
import androidx.media3.ui.PlayerView
import androidx.media3.ui.SubtitleView
import app.teleplay.core.player.Zoom
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle

/** The picture of a film, without its subtitles. */
@Composable
internal fun VideoView(player: Player, zoom: Zoom?) = AndroidView(
    factory = { context ->
        (View.inflate(context, R.layout.video, null) as PlayerView).also {
            it.setEnableComposeSurfaceSyncWorkaround(true) // without it, Android 14 crops a picture whose size changes
            it.player = player
        }
    },
    modifier = Modifier.fillMaxSize(),
    onRelease = { it.player = null },
    update = {
        it.resizeMode = when (zoom) {
            Zoom.Fit, null -> AspectRatioFrameLayout.RESIZE_MODE_FIT
            Zoom.Fill -> AspectRatioFrameLayout.RESIZE_MODE_ZOOM
            Zoom.Stretch -> AspectRatioFrameLayout.RESIZE_MODE_FILL
        }
    },
)

/** Draws the subtitles where the picture is without zoom, except in the edges of the screen that are [covered]. They keep their size there. */
@Composable
internal fun Subtitles(engine: Media3Engine, preferences: Preferences, covered: PaddingValues) {
    val own by engine.playerCues.collectAsState()
    val fetched by engine.fetchedCues.collectAsState()
    val ratio by engine.ratio.collectAsState()
    BoxWithConstraints(Modifier.fillMaxSize(), Alignment.Center) {
        val height = ratio?.let { minOf(maxHeight, maxWidth / it) } ?: maxHeight
        val width = ratio?.let { height * it } ?: maxWidth
        val blackBar = (maxHeight - height) / 2
        val top = (covered.calculateTopPadding() - blackBar).coerceIn(0.dp, height * 0.25f)
        val bottom = (covered.calculateBottomPadding() - blackBar).coerceIn(0.dp, height * 0.5f)
        val growth = height / (height - top - bottom)
        AndroidView({ SubtitleView(it) }, Modifier.size(width, height).padding(top = top, bottom = bottom)) { view ->
            val color = if (preferences.subtitleStyle == SubtitleStyle.Yellow) Color.YELLOW else Color.WHITE
            val background = if (preferences.subtitleStyle == SubtitleStyle.Box) Color.BLACK else Color.TRANSPARENT
            view.setStyle(CaptionStyleCompat(color, background, Color.TRANSPARENT, CaptionStyleCompat.EDGE_TYPE_OUTLINE, Color.BLACK, null))
            view.setApplyEmbeddedFontSizes(false)
            view.setFixedTextSize(TypedValue.COMPLEX_UNIT_DIP, height.value * SubtitleView.DEFAULT_TEXT_SIZE_FRACTION * preferences.subtitlePercent / 100)
            view.setCues((own + fetched).withMargins().map { it.withDirections().taller(growth) })
        }
    }
}

/** The height of a subtitle that is a picture is a part of the view's height. It grows at its top, so that it stays above the controls. */
private fun Cue.taller(factor: Float): Cue {
    if (bitmap == null || bitmapHeight == Cue.DIMEN_UNSET || factor == 1f) return this
    val raised = if (lineAnchor == Cue.ANCHOR_TYPE_START) (line - bitmapHeight * (factor - 1)).coerceAtLeast(0f) else line
    return buildUpon().setBitmapHeight(bitmapHeight * factor).setLine(raised, lineType).build()
}

/** Width divided by height, or null while it is unknown. */
internal val VideoSize.ratio: Float? get() = if (height > 0) width * pixelWidthHeightRatio / height else null
