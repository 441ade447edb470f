package app.teleplay.ui

import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.Spacer
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.height
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.width
import androidx.compose.runtime.Composable
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.unit.dp
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle

/** A television has the keyboard beside the results. */
@Composable
internal fun SearchView(view: PageView, text: String, modifier: Modifier = Modifier) = WithTabs(view, modifier) { rows ->
    val sizes = LocalSizes.current
    if (!sizes.isTv) {
        SearchField(text, Modifier.padding(sizes.margin, 4.dp))
        return@WithTabs PageList(view, rows, Modifier.weight(1f).fillMaxWidth())
    }
    val (results, keyboard) = rows.partition { it.beside }
    Row(Modifier.padding(start = sizes.margin, top = 8.dp)) {
        Column(Modifier.padding(top = 8.dp, end = 14.dp).width(270.dp), Arrangement.spacedBy(4.dp)) {
            SearchField(text, Modifier.padding(bottom = 6.dp))
            for (row in keyboard) view.controls(row).chunked(row.columns).forEach { KeyLine(row, it) }
            // The keys with an icon have no room for their names.
            view.controls(keyboard.first()).find { it.focused }?.let {
                Label(it.item.title, Modifier.align(Alignment.CenterHorizontally).clearAndSetSemantics {}, sizes.small, Colors.muted)
            }
        }
        PageList(view, results, Modifier.weight(1f), margin = 20.dp)
    }
}

@Composable
private fun KeyLine(row: PageRow, keys: List<Control>) = Row(Modifier.height(38.dp), Arrangement.spacedBy(4.dp)) {
    for (key in keys) {
        if (row.style == RowStyle.Buttons) Button(key, if (key == keys.last()) Modifier.weight(1f) else Modifier) else KeyButton(key, Modifier.weight(1f))
    }
    repeat(row.columns - keys.size) { Spacer(Modifier.weight(1f)) }
}
