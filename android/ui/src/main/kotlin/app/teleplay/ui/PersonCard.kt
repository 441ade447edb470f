package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.state.Icon

/** A name with its role. The server has no portraits, so initials stand beside it. */
@Composable
internal fun PersonCard(control: Control, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val item = control.item
    val letters = item.title.split(' ').mapNotNull { word -> word.firstOrNull()?.takeIf { it.isLetter() }?.uppercase() }
    val initials = (letters.take(1) + letters.drop(1).takeLast(1)).joinToString("")
    Row(
        modifier.widthIn(max = 260.dp).buttonFace(control, corners, Colors.surface).padding(10.dp, 10.dp, 16.dp, 10.dp),
        Arrangement.spacedBy(10.dp),
        Alignment.CenterVertically,
    ) {
        Box(Modifier.size(44.dp).background(Colors.tint(item.title), CircleShape).clearAndSetSemantics {}, Alignment.Center) {
            if (initials.isEmpty()) Symbol(Icon.Person) else Label(initials, size = sizes.plot, bold = true, maxLines = 1)
        }
        Column {
            Label(item.title, size = sizes.plot, color = contentColor(control, Colors.surface), maxLines = 1)
            item.detail?.let {
                Label(it, size = if (sizes.isTv) 14.sp else sizes.small, color = if (control.focused) Colors.raised else Colors.muted, maxLines = 1)
            }
        }
    }
}
