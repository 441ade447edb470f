package app.teleplay.ui

import androidx.compose.foundation.Canvas
import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.WindowInsets
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.safeDrawing
import androidx.compose.foundation.layout.size
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.layout.windowInsetsPadding
import androidx.compose.foundation.rememberScrollState
import androidx.compose.foundation.verticalScroll
import androidx.compose.runtime.Composable
import androidx.compose.runtime.remember
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.geometry.Offset
import androidx.compose.ui.geometry.Size
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.api.LoginStep
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.formatTime
import app.teleplay.core.screen.qrCode
import app.teleplay.core.state.step
import app.teleplay.core.text.t

@Composable
internal fun LoginView(view: PageView, screen: LoginScreen, now: Long, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val step = screen.step as? LoginStep.Waiting ?: return LibraryView(view, modifier)
    val code = step.code
    Row(
        modifier.fillMaxSize().windowInsetsPadding(WindowInsets.safeDrawing).padding(sizes.margin, sizes.topMargin),
        Arrangement.spacedBy(48.dp, Alignment.CenterHorizontally),
        Alignment.CenterVertically,
    ) {
        if (sizes.isTv) code.link?.let { QrCode(it, Modifier.size(300.dp)) }
        Column(Modifier.widthIn(max = 516.dp).verticalScroll(rememberScrollState()).padding(8.dp), Arrangement.spacedBy(8.dp)) {
            Label(t("Log in with Telegram"), size = sizes.title, bold = true)
            Label(screen.server.origin, color = Colors.muted)
            val first = when {
                sizes.isTv -> t("1. Scan the QR code with your phone, or send this code to {bot}:", "bot" to screen.server.botHandle)
                else -> t("1. Press Open Telegram, or send this code to {bot}:", "bot" to screen.server.botHandle)
            }
            Label(first, Modifier.padding(top = 8.dp))
            Label(code.code, size = 40.sp, bold = true)
            Label(t("2. In the chat, tap this number:"))
            Label(code.match, size = 80.sp, color = Colors.accent, bold = true)
            Label(t("A new code appears in {time}.", "time" to formatTime(step.expiresAt - now)), size = sizes.small, color = Colors.muted)
            Row(Modifier.padding(top = 8.dp), Arrangement.spacedBy(sizes.gap)) { view.controls(view.page.rows.single()).forEach { Button(it) } }
        }
    }
}

@Composable
private fun QrCode(text: String, modifier: Modifier) {
    val lines = remember(text) { qrCode(text) }
    Canvas(modifier.background(Colors.text, corners).semantics { contentDescription = t("QR code that opens the bot") }) {
        val square = (size.width / (lines.size + 8)).toInt().toFloat()
        val margin = ((size.width - square * lines.size) / 2).toInt()
        lines.forEachIndexed { y, line ->
            line.forEachIndexed { x, dark -> if (dark) drawRect(Color.Black, Offset(margin + x * square, margin + y * square), Size(square, square)) }
        }
    }
}
