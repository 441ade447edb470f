package app.teleplay.ui

import androidx.compose.animation.Crossfade
import androidx.compose.animation.core.Animatable
import androidx.compose.animation.core.tween
import androidx.compose.foundation.Image
import androidx.compose.foundation.background
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.shape.RoundedCornerShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.remember
import androidx.compose.runtime.setValue
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.drawWithCache
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.layout.ContentScale
import androidx.compose.ui.semantics.clearAndSetSemantics
import androidx.compose.ui.semantics.contentDescription
import androidx.compose.ui.semantics.heading
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.IntSize
import androidx.compose.ui.unit.LayoutDirection
import androidx.compose.ui.unit.dp
import app.teleplay.core.screen.joinFacts
import app.teleplay.core.state.Header
import app.teleplay.core.state.Icon
import app.teleplay.core.text.t

/** The title, the facts and at most [plotLines] lines of the plot. */
@Composable
internal fun HeaderText(header: Header, plotLines: Int, modifier: Modifier = Modifier, titleLines: Int = 1) {
    val sizes = LocalSizes.current
    Column(modifier, Arrangement.spacedBy(6.dp)) {
        val size = if (header.title.length > LONG_TITLE) sizes.title else sizes.display
        Label(header.title, Modifier.semantics { heading() }, size, bold = true, maxLines = titleLines)
        header.subtitle?.let { Label(it, bold = true, maxLines = 1) }
        header.tagline?.let { Label(it, size = sizes.plot, color = Colors.accent, maxLines = if (sizes.isTv) 1 else 3) }
        Facts(header)
        val lines = if (header.subtitle == null) plotLines else plotLines - 1
        if (lines > 0) header.plot?.let { Label(it, Modifier.padding(top = 2.dp).widthIn(max = 460.dp), sizes.plot, Colors.soft, maxLines = lines) }
    }
}

private const val LONG_TITLE = 30

@Composable
internal fun Facts(header: Header) = Row(horizontalArrangement = Arrangement.spacedBy(8.dp), verticalAlignment = Alignment.CenterVertically) {
    val sizes = LocalSizes.current
    val chip = Modifier.background(Colors.glass, RoundedCornerShape(4.dp)).padding(6.dp, 2.dp)
    header.rating?.let {
        val description = t("Rated {rating} out of 10", "rating" to it)
        Row(Modifier.clearAndSetSemantics { contentDescription = description }, Arrangement.spacedBy(3.dp), Alignment.CenterVertically) {
            Symbol(Icon.Star, color = Colors.accent, size = 16.dp)
            Label(it, size = sizes.small, bold = true, maxLines = 1)
        }
    }
    header.age?.let { Label(it, chip, sizes.badge, bold = true, maxLines = 1) }
    Label(header.facts.joinFacts("  ·  "), Modifier.weight(1f, fill = false), sizes.small, Colors.soft, maxLines = if (sizes.isTv) 1 else 2)
    header.badges.forEach { Label(it, chip, sizes.badge, Colors.soft, bold = true, maxLines = 1) }
}

/**
 * The artwork of [header], or its colour. It fades into the background at the bottom, and on a television also at the side of the text.
 * It changes only when the focus rests, so a held key decodes nothing.
 */
@Composable
internal fun Backdrop(header: Header, modifier: Modifier = Modifier, belowTabs: Boolean = false) {
    val sizes = LocalSizes.current
    val platform = LocalPlatform.current
    val picture = header.backdrop
    val tint = if (header.facts.isEmpty()) Colors.background else Colors.tint(header.title)
    var shown by remember { mutableStateOf(picture?.let { platform.preview(it, backdropPixels) } to if (picture == null) tint else Colors.background) }
    var first by remember { mutableStateOf(true) }
    LaunchedEffect(picture, tint) {
        if (!first) Animatable(0f).animateTo(1f, tween(TRANSITION_MS))
        first = false
        shown = picture?.let { platform.picture(it, backdropPixels) } to tint
    }
    val fades = Modifier.drawWithCache {
        val top = if (belowTabs) veil(0.76f, 0.62f, 0.3f, 0.09f) else veil(0.4f, 0.16f, 0.04f, 0f)
        val down = Brush.verticalGradient(top + veil(0.06f, 0.18f, 0.4f, 0.64f, 0.84f, 0.96f, 1f))
        val fromText = veil(1f, 0.97f, 0.9f, 0.78f, 0.62f, 0.42f, 0.23f, 0.09f, 0.02f, 0f, 0f)
        val sideways = Brush.horizontalGradient(if (layoutDirection == LayoutDirection.Rtl) fromText.asReversed() else fromText)
        onDrawWithContent {
            drawContent()
            drawRect(down)
            if (sizes.isTv) drawRect(sideways)
        }
    }
    Crossfade(shown, modifier.then(fades), tween(2 * TRANSITION_MS)) { (image, color) ->
        if (image == null) Box(Modifier.fillMaxSize().background(color)) else Image(image, null, Modifier.fillMaxSize(), contentScale = ContentScale.Crop)
    }
}

private fun veil(vararg alphas: Float) = alphas.map { Colors.background.copy(alpha = it) }

/** A backdrop takes 3.7 MB at this size. */
private val backdropPixels = IntSize(1280, 720)
