package app.teleplay.ui

import androidx.compose.animation.core.Animatable
import androidx.compose.animation.core.animateFloatAsState
import androidx.compose.animation.core.tween
import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.PaddingValues
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.WindowInsetsSides
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.sizeIn
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.SideEffect
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.remember
import androidx.compose.runtime.setValue
import androidx.compose.ui.AbsoluteAlignment
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.alpha
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.graphicsLayer
import androidx.compose.ui.layout.onSizeChanged
import androidx.compose.ui.platform.LocalDensity
import androidx.compose.ui.semantics.LiveRegionMode
import androidx.compose.ui.semantics.liveRegion
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.text.style.TextAlign
import androidx.compose.ui.unit.dp
import app.teleplay.core.api.thumbnail
import app.teleplay.core.player.Phase
import app.teleplay.core.player.Playback
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.titles
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Icon
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.text.t

/** The controls on the picture of a film, or below the cover of a song. [subtitles] is told which edges they cover. */
@Composable
internal fun PlayerView(view: PageView, playback: Playback, now: Long, subtitles: @Composable (PaddingValues) -> Unit) {
    val question = view.page.row(PlayerScreen.PROMPT)?.takeIf { it.style == RowStyle.Message }
    val gestures = if (playback.isVideo) Modifier.playerGestures(playback, playback.showsControls(now)) else Modifier
    Box(Modifier.fillMaxSize().then(gestures), Alignment.Center) {
        when {
            question != null -> PlayerQuestion(view, question, playback)
            playback.isVideo -> FilmControls(view, playback, now, subtitles)
            else -> SongView(view, playback)
        }
        val aboveButtons = if (playback.isVideo && !LocalSizes.current.isTv) Modifier.padding(bottom = 160.dp) else Modifier
        (view.page.text ?: t("Loading…").takeIf { playback.phase != Phase.Ready })?.takeIf { question == null }?.let { Box(aboveButtons) { Note(it) } }
    }
}

private val shade = Brush.verticalGradient(
    0f to Color(0xC8000000),
    0.12f to Color(0x90000000),
    0.32f to Color(0x18000000),
    0.55f to Color(0x18000000),
    0.78f to Color(0xA8000000),
    1f to Color(0xEC000000),
)

/** The subtitles lie on the shade, between the title and the buttons or the timeline. */
@Composable
private fun FilmControls(view: PageView, playback: Playback, now: Long, subtitles: @Composable (PaddingValues) -> Unit) {
    val sizes = LocalSizes.current
    val density = LocalDensity.current
    val current = view.page.row(PlayerScreen.CONTROLS)
    val opacity by animateFloatAsState(if (current != null) 1f else 0f, tween(220))
    // The page has no controls while they fade out.
    var last by remember { mutableStateOf(current) }
    SideEffect { if (current != null) last = current }
    val controls = current ?: last?.takeIf { opacity > 0 }
    var top by remember { mutableStateOf(0.dp) }
    var bottom by remember { mutableStateOf(0.dp) }
    val fading = Modifier.graphicsLayer { alpha = opacity }
    val prompt = view.page.row(PlayerScreen.PROMPT)?.takeIf { !playback.locked || playback.showsControls(now) }
    val belowPrompt = maxOf(bottom * opacity, sizes.topMargin) + 12.dp
    val covered = PaddingValues(top = top * opacity, bottom = if (prompt == null) bottom * opacity else belowPrompt + sizes.button)
    Box(Modifier.fillMaxSize()) {
        if (controls != null) Box(fading.fillMaxSize().background(shade))
        // The preview of a seek takes their place.
        Box(Modifier.alpha(if (playback.seek?.showsPreview == true) 0f else 1f)) { subtitles(covered) }
        if (prompt != null) {
            val corner = Modifier.align(AbsoluteAlignment.BottomRight).windowInsetsPadding(WindowInsets.safeDrawing)
            LeftToRight {
                Row(corner.padding(end = sizes.margin, bottom = belowPrompt), Arrangement.spacedBy(8.dp)) {
                    view.controls(prompt).forEach { Button(it, background = Colors.raised) }
                }
            }
        }
        if (controls != null) {
            Box(fading.fillMaxSize()) {
                FilmTitle(view, playback, Modifier.onSizeChanged { top = with(density) { it.height.toDp() } })
                if (!sizes.isTv) MiddleButtons(view.controls(controls), Modifier.align(Alignment.Center))
                PlayerBar(view, controls, playback, Modifier.align(Alignment.BottomCenter).onSizeChanged { bottom = with(density) { it.height.toDp() } })
            }
        }
    }
}

/** The name of the film or series, and below it the episode and the chapter. */
@Composable
private fun FilmTitle(view: PageView, playback: Playback, modifier: Modifier) {
    val sizes = LocalSizes.current
    val (title, detail) = playback.titles
    Row(modifier.playerEdge(WindowInsetsSides.Top).padding(top = sizes.topMargin), Arrangement.spacedBy(sizes.gap), Alignment.Top) {
        if (!sizes.isTv) BackButton()
        Column(Modifier.weight(1f).sizeIn(minHeight = sizes.button), Arrangement.Center) {
            Label(title, size = if (sizes.isTv) sizes.title else sizes.heading, bold = true, maxLines = 1)
            if (detail.isNotEmpty()) Label(detail, color = Colors.soft, maxLines = 1)
        }
        if (sizes.isTv) view.page.row(PlayerScreen.TIMELINE)?.text?.let { Label(it, Modifier.padding(top = 8.dp), color = Colors.soft) }
    }
}

/** The choices after an error, or the next episode with its picture. */
@Composable
private fun PlayerQuestion(view: PageView, row: PageRow, playback: Playback) {
    val sizes = LocalSizes.current
    Column(
        Modifier.fillMaxSize().background(Colors.shade).padding(sizes.margin),
        Arrangement.spacedBy(sizes.gap, Alignment.CenterVertically),
        Alignment.CenterHorizontally,
    ) {
        val width = if (sizes.isTv) 400.dp else 260.dp
        playback.next?.takeUnless { playback.recovery.stopped }?.let {
            Thumbnail(it.thumbnail, Icon.Film, Modifier.width(width), name = it.label, pixels = pixelsOf(CardShape.Wide, width))
        }
        Message(view, row)
    }
}

/** A note appears late, so that a quick seek does not make it flash. */
@Composable
private fun Note(text: String) {
    val opacity = remember { Animatable(0f) }
    LaunchedEffect(Unit) { opacity.animateTo(1f, tween(200, delayMillis = 400)) }
    val box = Modifier.graphicsLayer { alpha = opacity.value }.padding(16.dp).widthIn(max = 560.dp).background(Colors.shade, corners).padding(16.dp, 10.dp)
    Label(text, box.semantics { liveRegion = LiveRegionMode.Polite }, align = TextAlign.Center)
}
