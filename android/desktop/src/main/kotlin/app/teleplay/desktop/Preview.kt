package app.teleplay.desktop

import androidx.compose.foundation.Image
import androidx.compose.foundation.layout.fillMaxSize
import androidx.compose.runtime.Composable
import androidx.compose.runtime.collectAsState
import androidx.compose.runtime.getValue
import androidx.compose.runtime.produceState
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.ImageBitmap
import androidx.compose.ui.graphics.toComposeImageBitmap
import androidx.compose.ui.unit.IntSize
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.api.thumbnail
import app.teleplay.core.run.App
import app.teleplay.core.run.Device
import app.teleplay.core.run.Threads
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.store.SecretStore
import app.teleplay.core.text.icuLanguages
import app.teleplay.ui.AppView
import app.teleplay.ui.Platform
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.flow.flowOf
import java.io.File
import java.util.Locale
import javax.swing.JOptionPane
import org.jetbrains.skia.Image as SkiaImage

/** The app on a desktop. It offers the server at [origin] as if mDNS had found it, and keeps its files in [directory], not encrypted. */
class Preview(override val isTv: Boolean, private val origin: String, directory: File, private val scope: CoroutineScope) :
    Device,
    Platform {
    override val name = "Preview"
    override val filesDirectory = File(directory, "files")
    override val cacheDirectory = File(directory, "cache")
    override val languages = icuLanguages(File("internal/texts/languages"))
    override val languageTags = listOf(Locale.getDefault().toLanguageTag())
    override val watchNext = null
    override val secrets = object : SecretStore {
        override fun encrypt(plain: ByteArray) = plain

        override fun decrypt(encrypted: ByteArray) = encrypted
    }

    val app: App = App(this, ClockEngine(scope, ::send), Threads(scope))

    init {
        send(AppEvent.Visible(true))
        send(AppEvent.Network(online = true, wifi = true))
    }

    override fun run(effect: DeviceEffect) {
        if (effect is DeviceEffect.AskText) {
            JOptionPane.showInputDialog(effect.title, effect.text)?.let { send(effect.then(it)) }
        } else {
            send(AppEvent.Notify("Only Android can do this."))
        }
    }

    override fun discover() = flowOf(origin)

    override fun send(event: Event): Unit = app.send(event)

    override fun preview(picture: Picture, size: IntSize) = picture.placeholderBytes()?.let(::decode)

    override suspend fun picture(picture: Picture, size: IntSize) = app.picture(picture)?.let(::decode)

    override suspend fun photo(file: MediaFile) = app.photo(file, ::decode)

    private fun decode(bytes: ByteArray) = runCatching { SkiaImage.makeFromEncoded(bytes).toComposeImageBitmap() }.getOrNull()

    /** The thumbnail stands in for the film. */
    @Composable
    fun Content(platform: Platform = this) {
        val state by app.state.collectAsState()
        AppView(state, platform) {
            val file = state.playback?.file
            val image by produceState<ImageBitmap?>(null, file?.id) { value = file?.thumbnail?.let { platform.picture(it, IntSize.Zero) } }
            image?.let { Image(it, null, Modifier.fillMaxSize()) }
        }
    }
}
