package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.ColumnScope
import androidx.compose.foundation.layout.FlowRow
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxHeight
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.rememberScrollState
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.foundation.verticalScroll
import androidx.compose.runtime.Composable
import androidx.compose.runtime.key
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.semantics.heading
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.state.Icon
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle

/** A screen of the library: the tabs, which an upright phone has at the bottom, the title, and the rows. */
@Composable
internal fun LibraryView(view: PageView, modifier: Modifier = Modifier) = WithTabs(view, modifier) { rows ->
    val sizes = LocalSizes.current
    val page = view.page
    if (page.title != null) {
        FlowRow(Modifier.padding(sizes.margin, 6.dp), Arrangement.spacedBy(16.dp), itemVerticalAlignment = Alignment.Bottom) {
            Label(page.title.orEmpty(), Modifier.semantics { heading() }, sizes.title, bold = true, maxLines = 1)
            page.text?.let { Label(it, Modifier.padding(bottom = 3.dp), color = Colors.muted, maxLines = 2) }
        }
    }
    PageList(view, rows, Modifier.weight(1f).fillMaxWidth())
}

/** Draws the tabs of a page, and lets [content] draw the other rows. */
@Composable
internal fun WithTabs(view: PageView, modifier: Modifier = Modifier, content: @Composable ColumnScope.(List<PageRow>) -> Unit) {
    val sizes = LocalSizes.current
    val tabs = view.page.rows.find { it.style == RowStyle.Tabs }
    Column(modifier.fillMaxSize().windowInsetsPadding(WindowInsets.safeDrawing).padding(top = sizes.topMargin)) {
        if (tabs != null && sizes.isTv) TopTabs(view.controls(tabs))
        Row(Modifier.weight(1f)) {
            if (tabs != null && sizes.isWide) SideTabs(view.controls(tabs))
            Column(Modifier.fillMaxSize().appearing()) { content(view.page.rows.filter { it !== tabs }) }
        }
        if (tabs != null && !sizes.isTv && !sizes.isWide) BottomTabs(view.controls(tabs))
    }
}

/** The parts of the library are words, which are smaller if they are long. From Search on, the tabs are icons at the other side. */
@Composable
private fun TopTabs(tabs: List<Control>) = Row(Modifier.padding(start = LocalSizes.current.margin - 14.dp, end = LocalSizes.current.margin, bottom = 4.dp)) {
    val words = tabs.takeWhile { it.item.icon != Icon.Search }
    val scale = (tabWordsWidth / widthOf(words.joinToString("") { it.item.title })).coerceIn(0.75f, 1f)
    words.forEach { key(it.item.id) { WordTab(it, scale) } }
    Row(Modifier.weight(1f), Arrangement.spacedBy(4.dp, Alignment.End)) {
        tabs.drop(words.size).forEach { key(it.item.id) { Button(it, compact = it.item.id != "account" || scale < 1, background = Color.Transparent) } }
    }
}

private val tabWordsWidth = 400.dp

@Composable
private fun WordTab(tab: Control, scale: Float) = Box(Modifier.buttonFace(tab, CircleShape, Color.Transparent), Alignment.Center) {
    val open = tab.item.selected
    val color = when {
        tab.focused -> Colors.background
        open -> Colors.text
        else -> Colors.muted
    }
    Label(tab.item.title, Modifier.padding(horizontal = 14.dp * scale), LocalSizes.current.body * scale, color, bold = open, maxLines = 1)
    if (open && !tab.focused) Box(Modifier.align(Alignment.BottomCenter).padding(bottom = 2.dp).size(18.dp, 3.dp).background(Colors.accent, CircleShape))
}

@Composable
private fun BottomTabs(tabs: List<Control>) = Row(Modifier.padding(top = 6.dp, bottom = 4.dp)) { tabs.forEach { IconTab(it, Modifier.weight(1f)) } }

@Composable
private fun SideTabs(tabs: List<Control>) = Column(
    Modifier.width(LocalSizes.current.sideTabs).fillMaxHeight().verticalScroll(rememberScrollState()),
    Arrangement.spacedBy(if (LocalSizes.current.isLow) 0.dp else 16.dp, Alignment.CenterVertically),
) { tabs.forEach { IconTab(it, Modifier.fillMaxWidth()) } }

@Composable
private fun IconTab(tab: Control, modifier: Modifier) {
    val ground = when {
        tab.focused -> Colors.focus
        tab.item.selected -> Colors.accent.copy(alpha = 0.18f)
        else -> Color.Transparent
    }
    Column(modifier.touchable(tab).padding(vertical = 4.dp), Arrangement.spacedBy(3.dp), Alignment.CenterHorizontally) {
        Box(Modifier.size(56.dp, 30.dp).background(ground, CircleShape), Alignment.Center) {
            tab.item.icon?.let { Symbol(it, color = if (tab.focused || tab.item.selected) contentColor(tab, ground) else Colors.muted) }
        }
        Label(tab.item.title, size = 12.sp, color = if (tab.item.selected) Colors.text else Colors.muted, maxLines = 1, shrinks = true)
    }
}
