package app.teleplay.ui

import androidx.compose.foundation.Image
import androidx.compose.foundation.layout.PaddingValues
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.foundation.layout.requiredSize
import androidx.compose.runtime.Composable
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.setValue
import androidx.compose.ui.ExperimentalComposeUiApi
import androidx.compose.ui.ImageComposeScene
import androidx.compose.ui.InternalComposeUiApi
import androidx.compose.ui.Modifier
import androidx.compose.ui.geometry.Offset
import androidx.compose.ui.graphics.ImageBitmap
import androidx.compose.ui.graphics.toComposeImageBitmap
import androidx.compose.ui.input.pointer.PointerEventType
import androidx.compose.ui.input.pointer.PointerId
import androidx.compose.ui.input.pointer.PointerType
import androidx.compose.ui.scene.ComposeScenePointer
import androidx.compose.ui.semantics.SemanticsNode
import androidx.compose.ui.semantics.getAllSemanticsNodes
import androidx.compose.ui.unit.Density
import androidx.compose.ui.unit.IntSize
import androidx.compose.ui.unit.dp
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Problem
import app.teleplay.core.api.thumbnail
import app.teleplay.core.state.Event
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.landscape
import java.io.Closeable
import java.util.concurrent.FutureTask
import javax.swing.SwingUtilities
import org.jetbrains.skia.Image as SkiaImage

/**
 * Draws the state of [driver] without a display. Without a [window] in dp, a television has 960 × 540 and a phone 411 × 891. Unless it [paints], it only
 * lays out.
 */
class Scene(val driver: Driver, private val photoProblem: Boolean = false, paints: Boolean = true, window: IntSize? = null) :
    Platform,
    Closeable {
    private var state by mutableStateOf(driver.state)
    var subtitles: @Composable (PaddingValues) -> Unit by mutableStateOf({})
    private var nanos = 0L
    private val width = window?.width?.times(2) ?: if (driver.state.isTv) 1920 else 822
    private val height = window?.height?.times(2) ?: if (driver.state.isTv) 1080 else 1782
    private val scene = ImageComposeScene(if (paints) width else 1, if (paints) height else 1, Density(2f)) {
        val size = Modifier.requiredSize(width.dp / 2, height.dp / 2)
        AppView(state, this, size, subtitles = { subtitles(it) }) { Image(picture(1), null, Modifier.fillMaxSize()) }
    }

    override fun send(event: Event) {
        state = driver.send(event).state
    }

    override suspend fun picture(picture: Picture, size: IntSize) = preview(picture, size)

    override suspend fun photo(file: MediaFile) = if (photoProblem) throw Problem.unreachable() else file.thumbnail?.let { preview(it, IntSize.Zero) }

    override fun preview(picture: Picture, size: IntSize) = picture(picture.path.filter { it.isDigit() }.toIntOrNull() ?: 1)

    /** Returns the picture after all animations. */
    fun draw(): SkiaImage {
        state = driver.state
        val until = nanos + 4_000_000_000 // a spinner never stops
        while (true) {
            nanos += 500_000_000
            val picture = scene.render(nanos)
            if (!scene.hasInvalidations() || nanos >= until) return picture
            picture.close()
        }
    }

    /** Returns what is drawn after all animations, as a screen reader finds it. */
    @OptIn(ExperimentalComposeUiApi::class)
    fun nodes(): List<SemanticsNode> = draw().use { scene.semanticsOwners.flatMap { it.getAllSemanticsNodes(mergingEnabled = false) } }

    /** Returns the picture 30 ms later. */
    fun frame(): SkiaImage {
        state = driver.state
        nanos += 30_000_000
        return scene.render(nanos)
    }

    /** Moves a finger over points that are given as parts of the width and height. */
    fun touch(vararg points: Pair<Float, Float>) {
        val types = listOf(PointerEventType.Press) + List(points.size - 1) { PointerEventType.Move } + PointerEventType.Release
        for ((type, point) in types.zip(points.toList() + points.last())) {
            nanos += 50_000_000
            scene.sendPointerEvent(type, Offset(point.first * width, point.second * height), timeMillis = nanos / 1_000_000, type = PointerType.Touch)
        }
    }

    /** Moves two fingers in the middle of the screen through distances that are given as parts of the width. */
    @OptIn(ExperimentalComposeUiApi::class, InternalComposeUiApi::class)
    fun pinch(vararg distances: Float) {
        val types = listOf(PointerEventType.Press) + List(distances.size - 1) { PointerEventType.Move } + PointerEventType.Release
        for ((type, distance) in types.zip(distances.toList() + distances.last())) {
            nanos += 50_000_000
            val fingers = listOf(-1, 1).map {
                val point = Offset(width * (1 + it * distance) / 2, height / 2f)
                ComposeScenePointer(PointerId(it + 1L), point, pressed = type != PointerEventType.Release, PointerType.Touch)
            }
            scene.sendPointerEvent(type, fingers, timeMillis = nanos / 1_000_000)
        }
    }

    override fun close() = scene.close()
}

/** Compose for the desktop works on Swing's thread. */
fun <T> onScene(driver: Driver, photoProblem: Boolean = false, paints: Boolean = true, window: IntSize? = null, block: (Scene) -> T): T {
    val task = FutureTask { Scene(driver, photoProblem, paints, window).use(block) }
    SwingUtilities.invokeAndWait(task)
    return task.get()
}

fun SkiaImage.pixels(): IntArray = IntArray(width * height).also { toComposeImageBitmap().readPixels(it) }

/** Only the focus is pure white. */
fun SkiaImage.focusPixels(): Int = pixels().count { it == -1 }

private val pictures = HashMap<Int, ImageBitmap>()

private fun picture(seed: Int) = pictures.getOrPut(seed % 12) { SkiaImage.makeFromEncoded(landscape(seed % 12)).toComposeImageBitmap() }
