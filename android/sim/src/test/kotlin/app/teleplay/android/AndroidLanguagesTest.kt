package app.teleplay.android

import android.os.Looper
import app.teleplay.core.text.Language
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.plural
import kotlinx.coroutines.cancel
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config

@RunWith(RobolectricTestRunner::class)
@Config(sdk = [35], application = TestApplication::class, qualifiers = "ru-rRU")
class AndroidLanguagesTest {
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val state get() = application.app.state.value

    @After
    fun close() {
        application.scope.cancel()
        application.engine.player.release()
        currentLanguage = Language.english
    }

    private fun files(count: Int) = plural(count, "{count} file", "{count} files").replace('\u00A0', ' ')

    @Test
    fun `the app follows the device's language, with Android's plural rules and Latin digits`() {
        assertEquals("ru", state.language.tag)
        val russian = state.language
        assertEquals(listOf("1 файл", "2 файла", "5 файлов", "21 файл"), listOf(1, 2, 5, 21).map(::files))
        RuntimeEnvironment.setQualifiers("+ar-rEG")
        application.onConfigurationChanged(application.resources.configuration) // Robolectric does not call it
        shadowOf(Looper.getMainLooper()).idle()
        val arabic = state.language
        assertEquals("1,234.5" to "مارس 2024", arabic.number(1234.5, grouped = true) to arabic.month(2024, 3))
        currentLanguage = russian
        assertEquals("a profile's language keeps its own rules", "21 файл", files(21))
    }
}
