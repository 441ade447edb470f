package app.teleplay.ui

import androidx.compose.foundation.ExperimentalFoundationApi
import androidx.compose.foundation.background
import androidx.compose.foundation.clickable
import androidx.compose.foundation.gestures.LocalBringIntoViewSpec
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.BoxScope
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.PaddingValues
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.runtime.Composable
import androidx.compose.runtime.CompositionLocalProvider
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.SideEffect
import androidx.compose.runtime.key
import androidx.compose.runtime.remember
import androidx.compose.runtime.saveable.SaveableStateHolder
import androidx.compose.runtime.saveable.rememberSaveableStateHolder
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.platform.LocalLayoutDirection
import androidx.compose.ui.semantics.LiveRegionMode
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.semantics.liveRegion
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.LayoutDirection
import androidx.compose.ui.unit.dp
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.ProfilesScreen
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.header
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Entry
import app.teleplay.core.state.Notice
import app.teleplay.core.text.t

/**
 * Draws the app. [video] draws the picture of a film, and [subtitles] draws them outside the edges that the controls cover. In picture in picture,
 * [onlyVideo] leaves out everything else.
 */
@OptIn(ExperimentalFoundationApi::class)
@Composable
fun AppView(
    state: AppState,
    platform: Platform,
    modifier: Modifier = Modifier,
    onlyVideo: Boolean = false,
    subtitles: @Composable (covered: PaddingValues) -> Unit = {},
    video: @Composable () -> Unit,
) {
    val entry = state.fullScreen
    val film = entry.screen == PlayerScreen && state.playback?.isVideo == true
    // Each screen in the stack keeps its scroll positions.
    val positions = rememberSaveableStateHolder()
    val ids = state.stack.map { it.id }.toSet()
    val known = remember { HashSet<Int>() }
    SideEffect {
        (known - ids).forEach(positions::removeState)
        known.retainAll(ids)
        known += ids
    }
    CompositionLocalProvider(
        LocalPlatform provides platform,
        LocalLayoutDirection provides if (state.language.isRightToLeft) LayoutDirection.Rtl else LayoutDirection.Ltr,
        LocalBringIntoViewSpec provides NoScrollToFocus,
    ) {
        BoxWithConstraints(modifier.fillMaxSize().background(if (film) Color.Black else Colors.background)) {
            if (film) video()
            if (film && onlyVideo) subtitles(PaddingValues())
            if (onlyVideo) return@BoxWithConstraints
            val sizes = remember(state.isTv, maxWidth, maxHeight) { Sizes(state.isTv, maxWidth, maxHeight) }
            val columns = if (state.isTv) state.columns else ((maxWidth - sizes.sideTabs - sizes.margin) / sizes.cardWidth).toInt().coerceAtLeast(2)
            LaunchedEffect(columns, sizes.isLow) { platform.send(AppEvent.Resized(columns, sizes.isLow)) }
            CompositionLocalProvider(LocalSizes provides sizes) { Layers(state, positions, subtitles) }
        }
    }
}

/** The screen, and on it the dialog and the notice. */
@Composable
private fun BoxScope.Layers(state: AppState, positions: SaveableStateHolder, subtitles: @Composable (PaddingValues) -> Unit) {
    val entry = state.fullScreen
    val covered = state.top.id != entry.id
    // Compose does not know that a text depends on the language.
    key(state.language) {
        Box(if (covered) Modifier.clearAndSetSemantics {} else Modifier) {
            positions.SaveableStateProvider(entry.id) { ScreenView(state, entry, covered, subtitles) }
        }
        DialogView(if (covered) PageView(state.page, state.top.focus, state.usesKeys) else null, state.top.id, positions)
    }
    // A film has its subtitles at the bottom.
    state.notice?.let { NoticeView(it, Modifier.align(if (state.playback?.isVideo == true) Alignment.TopCenter else Alignment.BottomCenter)) }
}

@Composable
private fun ScreenView(state: AppState, entry: Entry, covered: Boolean, subtitles: @Composable (PaddingValues) -> Unit) {
    val view = PageView(if (covered) entry.screen.page(state) else state.page, entry.focus, state.usesKeys && !covered)
    when (val screen = entry.screen) {
        PlayerScreen -> state.playback?.let { PlayerView(view, it, state.now, subtitles) } ?: LibraryView(view)
        is PhotoScreen -> PhotoView(view, screen)
        is LoginScreen -> LoginView(view, screen, state.now)
        is ProfilesScreen -> ProfilesView(view)
        is PinScreen -> PinView(view, screen)
        is SearchScreen -> SearchView(view, screen.text)
        else -> state.header(view.page, entry.focus)?.let { WorksView(view, it) } ?: LibraryView(view)
    }
}

@Composable
private fun NoticeView(notice: Notice, modifier: Modifier) {
    val sizes = LocalSizes.current
    val platform = LocalPlatform.current
    Row(
        modifier.windowInsetsPadding(WindowInsets.safeDrawing).padding(sizes.margin, if (sizes.isTv) sizes.topMargin else 72.dp)
            .appearing().background(Colors.raised, corners).semantics { liveRegion = LiveRegionMode.Polite },
        verticalAlignment = Alignment.CenterVertically,
    ) {
        Label(notice.text, Modifier.weight(1f, fill = false).padding(16.dp, 14.dp))
        notice.undo?.let {
            Label(
                t("Undo"),
                Modifier.clickable(null, PressFeedback) {
                    platform.send(AppEvent.Undo(it))
                }.padding(16.dp, 14.dp),
                color = Colors.accent,
                bold = true,
            )
        }
    }
}
