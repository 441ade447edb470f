package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.clickable
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.FlowRow
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.WindowInsetsSides
import androidx.compose.foundation.layout.fillMaxHeight
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.height
import androidx.compose.foundation.layout.heightIn
import androidx.compose.foundation.layout.only
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.layout.windowInsetsTopHeight
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.key
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.remember
import androidx.compose.runtime.setValue
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.platform.LocalDensity
import androidx.compose.ui.text.style.TextAlign
import androidx.compose.ui.unit.Dp
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.Header

/** A page with a backdrop and a header. On a television these stay, and the row with the focus scrolls up to them. */
@Composable
internal fun WorksView(view: PageView, header: Header, modifier: Modifier = Modifier) {
    if (LocalSizes.current.isTv) TelevisionWorks(view, header, modifier) else PhoneWork(view, header, modifier)
}

@Composable
private fun TelevisionWorks(view: PageView, header: Header, modifier: Modifier) = Box(modifier.fillMaxSize()) {
    val sizes = LocalSizes.current
    val isWall = view.page.header == null && view.page.title != null
    val isWork = view.page.header != null
    Backdrop(header, Modifier.align(Alignment.TopEnd).fillMaxWidth(if (isWork) 0.84f else 0.74f).fillMaxHeight(if (isWork) 1f else 0.74f), belowTabs = !isWork)
    header.cover?.let {
        val place = Modifier.align(Alignment.TopEnd).padding(top = if (isWork) 56.dp else 76.dp, end = sizes.margin)
        Cover(it, header.title, if (isWork) 250.dp else 130.dp, place)
    }
    header.credit?.takeIf { isWork }?.let {
        val place = Modifier.align(Alignment.TopEnd).padding(top = sizes.topMargin, end = sizes.margin).widthIn(max = 236.dp)
        CreditView(it, place.background(Colors.shade, corners).padding(10.dp, 8.dp))
    }
    WithTabs(view) { rows ->
        // The header has a fixed height, so that the rows stay in place while the focus moves.
        val (height, plotLines) = when {
            isWork -> 200 to 3
            isWall -> 140 to 2
            else -> 170 to 3
        }
        Box(
            Modifier.padding(horizontal = sizes.margin).height(height.dp * LocalDensity.current.fontScale),
            if (isWork) Alignment.BottomStart else Alignment.CenterStart,
        ) {
            HeaderText(
                header,
                plotLines,
                Modifier.widthIn(max = 620.dp).padding(bottom = if (isWork) 8.dp else 0.dp),
                if (isWork &&
                    header.subtitle == null
                ) {
                    2
                } else {
                    1
                },
            )
        }
        PageList(view, rows, Modifier.weight(1f).fillMaxWidth(), bottom = if (isWall) 24.dp else 120.dp, belowHeader = true)
    }
}

@Composable
private fun PhoneWork(view: PageView, header: Header, modifier: Modifier) = BoxWithConstraints(modifier.fillMaxSize().appearing()) {
    val sizes = LocalSizes.current
    val back = view.page.row(WorkScreen.BACK)
    val needsRoomBelow = sizes.isLow || (sizes.isTablet && !sizes.isWide)
    val height = minOf(maxWidth * 0.9f, maxHeight * if (needsRoomBelow) 0.4f else 0.66f)
    val sides = WindowInsets.safeDrawing.only(WindowInsetsSides.Horizontal + WindowInsetsSides.Bottom)
    val (belowTitle, beside) = view.page.rows.filter { it !== back }.partition { !sizes.isWide || it.id == WorkScreen.COMMANDS }
    Row(Modifier.fillMaxSize().windowInsetsPadding(sides)) {
        PageList(view, belowTitle, Modifier.weight(0.45f).fillMaxHeight()) { WorkTitle(header, height) }
        if (beside.isNotEmpty()) {
            PageList(view, beside, Modifier.weight(0.55f).fillMaxHeight().windowInsetsPadding(WindowInsets.safeDrawing).padding(top = sizes.topMargin))
        }
    }
    Box(Modifier.fillMaxWidth().windowInsetsTopHeight(WindowInsets.safeDrawing).background(Colors.background.copy(alpha = 0.5f)))
    back?.let {
        KeyButton(view.control(it, 0), Modifier.windowInsetsPadding(WindowInsets.safeDrawing).padding(12.dp), CircleShape, Colors.raised)
    }
}

@Composable
private fun WorkTitle(header: Header, height: Dp) = Column {
    val sizes = LocalSizes.current
    Box(Modifier.fillMaxWidth().heightIn(min = height), Alignment.BottomStart) {
        Backdrop(header, Modifier.matchParentSize())
        Column(Modifier.padding(sizes.margin, 72.dp, sizes.margin, 6.dp), Arrangement.spacedBy(20.dp)) {
            header.cover?.takeUnless { sizes.isLow }?.let { Cover(it, header.title, 220.dp, Modifier.align(Alignment.CenterHorizontally)) }
            HeaderText(header, plotLines = 0, Modifier.fillMaxWidth(), titleLines = 3)
        }
    }
    header.plot?.let { Plot(it) }
    header.credit?.let { CreditView(it, Modifier.padding(sizes.margin, 6.dp)) }
}

/** A tap shows the whole plot. */
@Composable
private fun Plot(text: String) {
    val sizes = LocalSizes.current
    val lines = if (sizes.isLow) 2 else 4
    var whole by remember { mutableStateOf(false) }
    Label(
        text,
        Modifier.clickable(null, null) {
            whole = !whole
        }.padding(sizes.margin, 6.dp),
        sizes.plot,
        Colors.soft,
        maxLines = if (whole) Int.MAX_VALUE else lines,
    )
}

/** The commands of a work. A phone has a wide button that plays, and the others as icons with their titles below. */
@Composable
internal fun Commands(controls: List<Control>, modifier: Modifier = Modifier) {
    if (LocalSizes.current.isTv) {
        return Row(modifier, Arrangement.spacedBy(10.dp)) {
            controls.forEach { key(it.item.id) { Button(it, compact = it.index > 0) } }
        }
    }
    Column(modifier.widthIn(max = 520.dp), Arrangement.spacedBy(10.dp)) {
        Button(controls.first(), Modifier.fillMaxWidth(), background = Colors.accent)
        if (controls.size > 1) IconCommands(controls.drop(1))
    }
}

/** They take two lines if one has no room for their longest word. */
@Composable
private fun IconCommands(controls: List<Control>) = BoxWithConstraints {
    val size = if (controls.size > 5) 10.sp else 12.sp
    val longestWord = widthOf(controls.flatMap { it.item.title.split(' ') }.joinToString("\n"), size)
    val columns = if ((longestWord + 5.dp) * controls.size <= maxWidth) controls.size else (controls.size + 1) / 2
    val width = maxWidth / columns - 1.dp // rounding must not push the last one into the next line
    FlowRow(Modifier.fillMaxWidth(), Arrangement.Center, maxItemsInEachRow = columns) {
        for (control in controls) {
            val color = contentColor(control, Color.Transparent)
            val face = Modifier.width(width).buttonFace(control, corners, Color.Transparent).padding(2.dp, 6.dp)
            Column(face, Arrangement.spacedBy(4.dp), Alignment.CenterHorizontally) {
                control.item.icon?.let { Symbol(it, color = color) }
                Label(control.item.title, size = size, color = color.copy(alpha = 0.8f), align = TextAlign.Center)
            }
        }
    }
}
