package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.clickable
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.WindowInsetsSides
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.only
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.sizeIn
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.clip
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.semantics.Role
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.dp
import app.teleplay.core.player.Playback
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Key
import app.teleplay.core.state.PageRow
import app.teleplay.core.text.t

private val transport = setOf(Icon.Play, Icon.Pause, Icon.Previous, Icon.Next, Icon.Rewind, Icon.Forward)

private val inMiddle = setOf(Icon.Play, Icon.Pause, Icon.Rewind, Icon.Forward)

/** On a touch screen, a film has the most used buttons in the middle of its picture. */
@Composable
internal fun MiddleButtons(controls: List<Control>, modifier: Modifier = Modifier) = LeftToRight {
    Row(modifier, Arrangement.spacedBy(36.dp), Alignment.CenterVertically) {
        for (control in controls) {
            val icon = control.item.icon?.takeIf { it in inMiddle } ?: continue
            val side = if (icon == Icon.Play || icon == Icon.Pause) 76.dp else 60.dp
            val face = Modifier.size(side).buttonFace(control, CircleShape, Colors.shade.copy(alpha = 0.5f))
            Box(face.semantics { contentDescription = control.item.title }, Alignment.Center) {
                Symbol(icon, color = contentColor(control, Colors.shade), size = side * 0.56f)
            }
        }
    }
}

/** The timeline, and below it the buttons: those that play on the left, and those with choices on the right. */
@Composable
internal fun PlayerBar(view: PageView, controls: PageRow, playback: Playback, modifier: Modifier = Modifier) = LeftToRight {
    val sizes = LocalSizes.current
    val (left, right) =
        view.controls(controls).filter { sizes.isTv || !playback.isVideo || it.item.icon !in inMiddle }.partition { it.item.icon in transport }
    Column(modifier.playerEdge(WindowInsetsSides.Bottom).padding(bottom = sizes.topMargin), Arrangement.spacedBy(if (sizes.isTv) 8.dp else 0.dp)) {
        Timeline(playback, view.shown && view.focus.row == PlayerScreen.TIMELINE)
        Row(horizontalArrangement = Arrangement.spacedBy(if (sizes.isTv) 8.dp else 0.dp), verticalAlignment = Alignment.CenterVertically) {
            left.forEach { PlayerButton(it, titled = false) }
            Choices(right, Modifier.weight(1f))
        }
    }
}

/** A television shows their titles, or only that of the focus if there is no room for all. On an upright phone they share the width that is left. */
@Composable
private fun Choices(controls: List<Control>, modifier: Modifier) = BoxWithConstraints(modifier, Alignment.CenterEnd) {
    val isTv = LocalSizes.current.isTv
    val hasRoom = widthOf(controls.joinToString("") { it.item.title }) + besideTitle * controls.size <= maxWidth
    Row(horizontalArrangement = Arrangement.spacedBy(if (isTv) 4.dp else 0.dp)) {
        controls.forEach { PlayerButton(it, titled = isTv && (hasRoom || it.focused), if (isTv) Modifier else Modifier.weight(1f, fill = false)) }
    }
}

/** The icon and the spaces of a button with a title. */
private val besideTitle = 69.dp

/** The whole width at the top or the bottom of the screen, without its margins and the system's bars. */
@Composable
internal fun Modifier.playerEdge(side: WindowInsetsSides): Modifier =
    fillMaxWidth().windowInsetsPadding(WindowInsets.safeDrawing.only(side + WindowInsetsSides.Horizontal)).padding(horizontal = LocalSizes.current.margin)

/** A button that leaves the picture visible until it has the focus. */
@Composable
private fun PlayerButton(control: Control, titled: Boolean, modifier: Modifier = Modifier) {
    val item = control.item
    val color = when {
        control.focused -> Colors.background
        item.selected -> Colors.accent
        else -> Colors.text
    }
    val background = when {
        control.focused -> Colors.focus
        item.selected -> Colors.accent.copy(alpha = 0.18f)
        else -> Color.Transparent
    }
    Row(
        modifier.clip(CircleShape).background(background).touchable(control)
            .semantics { if (!titled) contentDescription = item.title }
            .sizeIn(minWidth = 46.dp, minHeight = 46.dp)
            .padding(horizontal = if (titled) 16.dp else 0.dp),
        Arrangement.spacedBy(8.dp, Alignment.CenterHorizontally),
        Alignment.CenterVertically,
    ) {
        item.icon?.let { Symbol(if (control.focused && item.selected) Icon.Check else it, color = color, size = if (it in transport) 28.dp else 24.dp) }
        if (titled) Label(item.title, color = color, maxLines = 1)
    }
}

/** A phone hides its own button for Back during a film. */
@Composable
internal fun BackButton(modifier: Modifier = Modifier) {
    val platform = LocalPlatform.current
    val touch = Modifier.clickable(role = Role.Button) { platform.send(AppEvent.Pressed(Key.Back)) }.semantics { contentDescription = t("Back") }
    Box(modifier.size(LocalSizes.current.button).clip(CircleShape).then(touch), Alignment.Center) { Symbol(Icon.Back, size = 24.dp) }
}
