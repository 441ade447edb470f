package app.teleplay.ui

import androidx.compose.foundation.background
import androidx.compose.foundation.clickable
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.heightIn
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.shape.CircleShape
import androidx.compose.foundation.text.BasicTextField
import androidx.compose.foundation.text.KeyboardOptions
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.remember
import androidx.compose.runtime.setValue
import androidx.compose.runtime.withFrameNanos
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.focus.FocusRequester
import androidx.compose.ui.focus.focusRequester
import androidx.compose.ui.graphics.SolidColor
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.text.TextRange
import androidx.compose.ui.text.TextStyle
import androidx.compose.ui.text.input.ImeAction
import androidx.compose.ui.text.input.TextFieldValue
import androidx.compose.ui.text.style.TextDirection
import androidx.compose.ui.unit.dp
import app.teleplay.core.screen.SearchEvent
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.state.Icon
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** On a television the field only shows what was typed on the app's keyboard. */
@Composable
internal fun SearchField(text: String, modifier: Modifier = Modifier) {
    val sizes = LocalSizes.current
    val platform = LocalPlatform.current
    Row(
        modifier.fillMaxWidth().background(Colors.surface, CircleShape).heightIn(sizes.button).padding(horizontal = 16.dp),
        Arrangement.spacedBy(10.dp),
        Alignment.CenterVertically,
    ) {
        Symbol(Icon.Search, color = Colors.muted)
        if (sizes.isTv) {
            return@Row Label(
                text.takeLast(SHOWN_LETTERS).ifEmpty {
                    t("Search")
                },
                color = if (text.isEmpty()) Colors.muted else Colors.text,
                maxLines = 1,
            )
        }
        // The field keeps its own text, because the keyboard needs each letter at once, and the state follows a moment later.
        var typed by remember { mutableStateOf(TextFieldValue(text)) }
        val sent = remember { ArrayDeque<String>() }
        val focus = remember { FocusRequester() }
        LaunchedEffect(text) {
            val own = sent.indexOf(text)
            if (own < 0) typed = TextFieldValue(text, TextRange(text.length))
            repeat(own + 1) { sent.removeFirst() }
        }
        LaunchedEffect(Unit) {
            withFrameNanos {} // the item with core's focus asks first
            if (text.isEmpty()) focus.requestFocus()
        }
        BasicTextField(
            typed,
            onValueChange = {
                if (it.text != typed.text) platform.send(SearchEvent.SetText(it.text.also(sent::addLast)))
                typed = it
            },
            Modifier.weight(1f).focusRequester(focus).padding(vertical = 12.dp).semantics { contentDescription = t("Search") },
            textStyle = TextStyle(Colors.text, sizes.heading, textDirection = TextDirection.Content),
            keyboardOptions = KeyboardOptions(autoCorrectEnabled = false, imeAction = ImeAction.Done),
            singleLine = true,
            cursorBrush = SolidColor(Colors.accent),
        )
        val listens = Modifier.clickable(null, PressFeedback) { platform.send(SearchScreen.listen) }
        Symbol(Icon.Microphone, listens.semantics { contentDescription = tIn("search by voice", "Speak") })
    }
}

private const val SHOWN_LETTERS = 20
