package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsetsSides
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.width
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.unit.dp
import app.teleplay.core.api.cover
import app.teleplay.core.api.shownLabel
import app.teleplay.core.player.Playback
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.formatPlace
import app.teleplay.core.text.t

/** The cover of a song with its name and the song after it, above the controls. */
@Composable
internal fun SongView(view: PageView, playback: Playback) {
    val sizes = LocalSizes.current
    val album = playback.file.work?.title ?: playback.file.label
    val glow = Brush.linearGradient(0f to Colors.tint(album).copy(alpha = 0.6f), 0.8f to Colors.background)
    Column(Modifier.fillMaxSize().background(glow)) {
        BoxWithConstraints(Modifier.weight(1f).playerEdge(WindowInsetsSides.Top).padding(vertical = sizes.topMargin), Alignment.Center) {
            if (maxWidth > maxHeight * 1.4f) {
                val side = minOf(maxHeight, 300.dp)
                Row(horizontalArrangement = Arrangement.spacedBy(40.dp), verticalAlignment = Alignment.CenterVertically) {
                    Cover(playback.file.cover, album, side)
                    SongTitle(view, playback, Modifier.width(400.dp))
                }
            } else {
                val side = minOf(maxWidth - 32.dp, maxHeight * 0.6f)
                Column(Modifier.width(side), Arrangement.spacedBy(28.dp)) {
                    Cover(playback.file.cover, album, side)
                    SongTitle(view, playback)
                }
            }
            if (!sizes.isTv) BackButton(Modifier.align(Alignment.TopStart))
        }
        view.page.row(PlayerScreen.CONTROLS)?.let { PlayerBar(view, it, playback) }
    }
}

@Composable
private fun SongTitle(view: PageView, playback: Playback, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val songs = playback.queue?.songs.orEmpty()
    Column(modifier, Arrangement.spacedBy(6.dp)) {
        if (songs.size > 1) Label(formatPlace(songs.indexOfFirst { it.id == playback.file.id }, songs.size), color = Colors.accent, bold = true)
        Label(playback.file.label, size = sizes.title, bold = true, maxLines = 3)
        playback.file.work?.takeIf { it.title != playback.file.label }?.let { Label(it.title, size = sizes.heading, color = Colors.soft, maxLines = 1) }
        playback.chapterAt(playback.positionMs)?.title?.let { Label(it, maxLines = 1) }
        playback.following(1)?.let { Label(t("Next: {title}", "title" to it.shownLabel), color = Colors.muted, maxLines = 1) }
        view.page.row(PlayerScreen.TIMELINE)?.text?.let { Label(it, color = Colors.accent, maxLines = 2) }
    }
}
