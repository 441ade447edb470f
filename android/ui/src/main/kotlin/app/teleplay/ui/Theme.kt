package app.teleplay.ui

import androidx.compose.foundation.shape.RoundedCornerShape
import androidx.compose.runtime.staticCompositionLocalOf
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.ImageBitmap
import androidx.compose.ui.unit.Dp
import androidx.compose.ui.unit.IntSize
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Event
import kotlin.math.roundToInt

/** The colours of the web app's dark theme. Only the focus is pure white. */
object Colors {
    val background = Color(0xFF0B0C10)
    val surface = Color(0xFF1C1F28)
    val raised = Color(0xFF2A2E3A)
    val text = Color(0xFFF3F1EC)
    val soft = Color(0xFFD2D2D6)
    val muted = Color(0xFFA5A7B0)
    val accent = Color(0xFFFFB454)
    val onAccent = Color(0xFF1D1206)
    val focus = Color.White
    val shade = Color(0xC0000000)

    /** The ground of buttons, which lets a backdrop show through. */
    val glass = Color(0x24FFFFFF)

    /** A dark colour that is always the same for one [name]. It stands in for missing artwork. */
    fun tint(name: String) = tints[name.hashCode().mod(tints.size)]

    private val tints = listOf(0xFF2B4A7A, 0xFF1F5A63, 0xFF4B3779, 0xFF74304F, 0xFF7A4129, 0xFF27584A, 0xFF3A3F86).map(::Color)
}

/** Sizes for a television, whose margins are 5 % of the screen, or for a phone or tablet with a window of this size. */
internal class Sizes(val isTv: Boolean, width: Dp = 360.dp, height: Dp = 640.dp) {
    val isTablet = !isTv && minOf(width, height) >= 600.dp

    /** A phone or tablet on its side has its tabs at the side, and the page of a work in two halves. */
    val isWide = !isTv && width >= 600.dp && width > height
    val isLow = !isTv && height < 480.dp
    val sideTabs = if (isWide) 88.dp else 0.dp
    private val hasLargeCards = isTv || isTablet
    val margin = if (isTv) 48.dp else 16.dp
    val topMargin = if (isTv) 27.dp else 12.dp
    val gap = if (hasLargeCards) 16.dp else 10.dp
    val cardWidth = if (hasLargeCards) 204.dp else 164.dp
    val button = if (isTv) 40.dp else 48.dp
    val badge = if (isTv) 12.sp else 11.sp
    val small = if (isTv) 16.sp else 13.sp
    val plot = if (isTv) 16.sp else 15.sp
    val body = if (isTv) 18.sp else 15.sp
    val heading = if (isTv) 21.sp else 18.sp
    val title = if (isTv) 28.sp else 24.sp
    val display = if (isTv) 38.sp else 30.sp

    fun widthOf(shape: CardShape) = when (shape) {
        CardShape.Wide -> cardWidth
        CardShape.Poster -> if (hasLargeCards) 124.dp else 112.dp
        CardShape.Square -> if (hasLargeCards) 150.dp else 140.dp
        CardShape.Banner -> 340.dp
    }

    /** The width of a card in a row of this length. On a touch screen the last card is cut, which shows that the row scrolls. */
    fun widthInStrip(shape: CardShape, length: Dp): Dp {
        if (isTv) return widthOf(shape)
        val room = length - margin - CUT_CARD.dp
        return room / (room / (widthOf(shape) + gap)).roundToInt().coerceAtLeast(1) - gap
    }
}

private const val CUT_CARD = 28

internal val corners = RoundedCornerShape(10.dp)

/** What the screens need from the system. */
interface Platform {
    fun send(event: Event)

    /** Returns a picture that need not be larger than to cover [size], or null. */
    suspend fun picture(picture: Picture, size: IntSize): ImageBitmap?

    /** Returns the whole photo, or null if the device cannot decode it. It fails with a Problem. */
    suspend fun photo(file: MediaFile): ImageBitmap?

    /** Returns the picture if it is in memory, or else its tiny placeholder, or null. */
    fun preview(picture: Picture, size: IntSize): ImageBitmap?
}

internal val LocalPlatform = staticCompositionLocalOf<Platform> { error("AppView provides the platform") }
internal val LocalSizes = staticCompositionLocalOf { Sizes(isTv = false) }
