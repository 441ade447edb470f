package app.teleplay.android

import android.content.Context
import android.graphics.Color
import android.view.View
import androidx.media3.common.Player
import androidx.media3.common.VideoSize
import androidx.media3.common.text.Cue
import androidx.media3.ui.CaptionStyleCompat
import androidx.media3.ui.PlayerView
import androidx.media3.ui.SubtitleView
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle

/** Returns the view for the picture of a film and its subtitles. */
internal fun videoView(context: Context, player: Player): PlayerView = (View.inflate(context, R.layout.video, null) as PlayerView).also {
    it.setEnableComposeSurfaceSyncWorkaround(true) // without it, Android 14 crops a picture whose size changes
    it.player = player
}

/** The player has its own view for subtitles, which it clears at any time. So the [fetched] ones have a second view. */
internal fun PlayerView.showSubtitles(preferences: Preferences, fetched: List<Cue>) {
    val second = findViewById<SubtitleView>(R.id.fetched_subtitles)
    listOfNotNull(subtitleView, second).forEach { it.applyPreferences(preferences) }
    second.setCues(fetched)
}

private fun SubtitleView.applyPreferences(preferences: Preferences) {
    val color = if (preferences.subtitleStyle == SubtitleStyle.Yellow) Color.YELLOW else Color.WHITE
    val background = if (preferences.subtitleStyle == SubtitleStyle.Box) Color.BLACK else Color.TRANSPARENT
    setStyle(CaptionStyleCompat(color, background, Color.TRANSPARENT, CaptionStyleCompat.EDGE_TYPE_OUTLINE, Color.BLACK, null))
    setApplyEmbeddedFontSizes(false)
    setFractionalTextSize(SubtitleView.DEFAULT_TEXT_SIZE_FRACTION * preferences.subtitlePercent / 100)
}

/** Width divided by height, or null while it is unknown. */
internal val VideoSize.ratio: Float? get() = if (height > 0) width * pixelWidthHeightRatio / height else null
