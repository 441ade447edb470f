package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.clickable
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.shape.RoundedCornerShape
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.dp
import app.teleplay.core.screen.icon
import app.teleplay.core.state.Icon

@Composable
internal fun Card(control: Control, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val platform = LocalPlatform.current
    val item = control.item
    val badge = Modifier.padding(7.dp).background(Colors.shade, RoundedCornerShape(6.dp))
    Column(modifier.touchable(control)) {
        Thumbnail(item.picture, item.icon, Modifier.focusMark(control.focused, corners, 1.07f)) {
            val marks = item.marks.filter { it != item.icon || item.picture != null }
            if (marks.isNotEmpty()) {
                Row(badge.align(Alignment.TopStart).padding(4.dp), Arrangement.spacedBy(4.dp)) { marks.forEach { Symbol(it, size = 16.dp) } }
            }
            if (item.badges.isNotEmpty()) {
                Label(item.badges.joinToString(" "), badge.align(Alignment.TopEnd).padding(horizontal = 6.dp), sizes.small, maxLines = 1)
            }
            item.detail?.let { Label(it, badge.align(Alignment.BottomEnd).padding(horizontal = 6.dp), sizes.small, maxLines = 1) }
            item.progress?.let { ProgressBar(it, Modifier.align(Alignment.BottomStart)) }
            if (item.selected) {
                Box(Modifier.fillMaxSize().background(Colors.accent.copy(alpha = 0.75f)), Alignment.Center) {
                    Symbol(Icon.Check, color = Colors.onAccent, size = 40.dp)
                }
            }
        }
        Row {
            val color = if (control.focused || !sizes.isTv) Colors.text else Colors.muted
            Label(item.title, Modifier.weight(1f).padding(top = 7.dp), color = color, minLines = 2, maxLines = 2)
            if (item.menu != null && !sizes.isTv) {
                val menu = Modifier.clickable(null, null) { platform.send(control.touched(menu = true)) }.semantics {
                    contentDescription =
                        "Menu of ${item.title}"
                }
                // Compose extends the area for touches to 48 dp.
                Box(menu.size(28.dp, 44.dp), Alignment.CenterEnd) { Symbol(Icon.More, color = Colors.muted) }
            }
        }
    }
}
