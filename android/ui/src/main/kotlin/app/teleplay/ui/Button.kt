package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.heightIn
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.sizeIn
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.Shape
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.text.style.TextAlign
import androidx.compose.ui.unit.Dp
import androidx.compose.ui.unit.dp
import app.teleplay.core.state.RowStyle

/** A round button. It shows only its icon if it is [compact] and does not have the focus. */
@Composable
internal fun Button(control: Control, modifier: Modifier = Modifier, compact: Boolean = false, background: Color = Colors.glass, padding: Dp = 16.dp) {
    val item = control.item
    val color = contentColor(control, background)
    val titled = !compact || control.focused || item.icon == null
    Row(
        modifier.buttonFace(control, CircleShape, background)
            .semantics { if (!titled) contentDescription = item.title }
            .padding(horizontal = if (titled && item.title.length > 1) padding else 0.dp),
        Arrangement.spacedBy(8.dp, Alignment.CenterHorizontally),
        Alignment.CenterVertically,
    ) {
        item.icon?.let { Symbol(it, color = color, size = 20.dp) }
        if (titled) Label(item.title, color = color, maxLines = 1, shrinks = true)
        if (titled) item.detail?.let { Label(it, size = LocalSizes.current.small, color = color.copy(alpha = 0.7f), maxLines = 1, shrinks = true) }
    }
}

/** A key of a keyboard, or a button that never shows its title. */
@Composable
internal fun KeyButton(control: Control, modifier: Modifier = Modifier, shape: Shape = corners, background: Color = Colors.glass) {
    val item = control.item
    val color = contentColor(control, background)
    Box(modifier.buttonFace(control, shape, background).semantics { if (item.icon != null) contentDescription = item.title }, Alignment.Center) {
        item.icon?.let { Symbol(it, color = color) } ?: Label(item.title, color = color, maxLines = 1)
    }
}

/** A letter, a year or a title to which a wall jumps. */
@Composable
internal fun PlaceButton(control: Control, modifier: Modifier = Modifier) =
    Box(modifier.buttonFace(control, corners, Colors.glass).heightIn(48.dp).padding(horizontal = 8.dp), Alignment.Center) {
        Label(control.item.title, size = LocalSizes.current.plot, color = contentColor(control, Colors.glass), maxLines = 2, align = TextAlign.Center)
    }

/** The button with the focus is white. */
@Composable
internal fun Modifier.buttonFace(control: Control, shape: Shape, background: Color): Modifier {
    // Compose extends the area for touches to 48 dp.
    val side = if (control.row.style == RowStyle.Tools) 40.dp else LocalSizes.current.button
    val ground = when {
        control.focused -> Colors.focus
        control.item.selected && background != Color.Transparent -> Colors.accent.copy(alpha = 0.18f)
        else -> background
    }
    return touchable(control).background(ground, shape).sizeIn(minWidth = side, minHeight = side)
}

internal fun contentColor(control: Control, background: Color) = when {
    control.focused -> Colors.background
    control.item.selected -> Colors.accent
    background == Colors.accent -> Colors.onAccent
    else -> Colors.text
}
