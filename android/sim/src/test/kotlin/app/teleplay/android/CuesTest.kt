package app.teleplay.android

import android.graphics.Bitmap
import android.graphics.Canvas
import android.graphics.Color
import android.text.SpannableString
import android.text.Spanned
import android.text.style.ForegroundColorSpan
import android.util.TypedValue
import android.view.View
import androidx.media3.ui.SubtitleView
import org.junit.Assert.assertEquals
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import java.io.File

private const val WIDTH = 800
private const val HEIGHT = 200

/** Subtitles as Media3 reads and draws them. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class)
class CuesTest {
    /** Draws the lines with their exclamation mark in red, and returns the side on which that stands. */
    private fun sideOfSign(name: String, lines: String): String {
        val parsed = parseCues("WEBVTT\n\n00:01.000 --> 00:02.000\n$lines\n".encodeToByteArray()).first().value.withMargins().single()
        val text = SpannableString(parsed.text)
        text.indexOf('!').let { text.setSpan(ForegroundColorSpan(Color.RED), it, it + 1, Spanned.SPAN_EXCLUSIVE_EXCLUSIVE) }
        val view = SubtitleView(RuntimeEnvironment.getApplication())
        view.setFixedTextSize(TypedValue.COMPLEX_UNIT_PX, 48f)
        view.setCues(listOf(parsed.buildUpon().setText(text).build().withDirections()))
        view.measure(View.MeasureSpec.makeMeasureSpec(WIDTH, View.MeasureSpec.EXACTLY), View.MeasureSpec.makeMeasureSpec(HEIGHT, View.MeasureSpec.EXACTLY))
        view.layout(0, 0, WIDTH, HEIGHT)
        val bitmap = Bitmap.createBitmap(WIDTH, HEIGHT, Bitmap.Config.ARGB_8888).also { view.draw(Canvas(it)) }
        File("target/screens").apply { mkdirs() }.resolve("cue-$name.png").outputStream().use { bitmap.compress(Bitmap.CompressFormat.PNG, 100, it) }
        val pixels = IntArray(WIDTH * HEIGHT).also { bitmap.getPixels(it, 0, WIDTH, 0, 0, WIDTH, HEIGHT) }
        return if (pixels.indices.first { pixels[it] == Color.RED } % WIDTH < WIDTH / 2) "left" else "right"
    }

    @Test
    fun `each line runs in the direction of its first letter or mark`() {
        val fromRight = mapOf("hebrew" to "\u200FOK, אני בא!", "arabic" to "Where?\nلقد غادر القارب!")
        val fromLeft = mapOf("english" to "\u200Fאני בא\nHe said שלום to me!")
        assertEquals(listOf("left", "left", "right"), (fromRight + fromLeft).map { (name, lines) -> sideOfSign(name, lines) })
    }
}
