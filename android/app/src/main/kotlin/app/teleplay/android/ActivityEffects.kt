package app.teleplay.android

import android.app.AlertDialog
import android.content.Intent
import android.media.AudioManager
import android.net.Uri
import android.os.Build
import android.provider.OpenableColumns
import android.provider.Settings
import android.speech.RecognizerIntent
import android.text.InputType
import android.view.KeyEvent
import android.view.View
import android.view.WindowManager
import android.view.inputmethod.EditorInfo
import android.widget.EditText
import androidx.activity.ComponentActivity
import androidx.activity.result.ActivityResultLauncher
import androidx.activity.result.contract.ActivityResultContracts
import androidx.core.content.FileProvider
import androidx.core.content.IntentCompat
import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.shownLabel
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.state.HandedOver
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.t
import kotlinx.coroutines.launch
import java.io.File

private val telegramApps = listOf("org.telegram.messenger", "org.telegram.messenger.web", "org.thunderdog.challegram")

/** Runs the effects that need an activity, and receives the intents of other apps. */
internal class ActivityEffects(private val activity: ComponentActivity, private val send: (Event) -> Unit) : (DeviceEffect) -> Unit {
    private var onResult: ((Intent) -> Event?)? = null
    private val launcher = activity.registerForActivityResult(ActivityResultContracts.StartActivityForResult()) { result ->
        result.data?.let { onResult?.invoke(it) }?.let(send)
    }

    /** The file that another player has. Android may end this process meanwhile, so the activity saves it. */
    var handedOver: HandedOver? = null
    private val otherPlayer = activity.registerForActivityResult(ActivityResultContracts.StartActivityForResult()) { result ->
        val file = handedOver?.takeIf { it.profileKey == profileKey }?.file
        handedOver = null
        result.data?.let { data -> file?.let { playedElsewhere(it, data) } }?.let(send)
    }
    private val profileKey get() = activity.teleplay.app.state.value.account?.profileKey
    private val permission = activity.registerForActivityResult(ActivityResultContracts.RequestPermission()) {}
    private var askedForNotifications = false
    private var shared: Intent? = null

    /** The parts of a volume step that slides have collected. */
    private var volumeSteps = 0f

    fun receive(intent: Intent) {
        if (intent.action == Intent.ACTION_VIEW) send(AccountEvent.OpenLink(intent.dataString.orEmpty()))
        val files = when (intent.action) {
            Intent.ACTION_SEND -> listOfNotNull(IntentCompat.getParcelableExtra(intent, Intent.EXTRA_STREAM, Uri::class.java))
            Intent.ACTION_SEND_MULTIPLE -> IntentCompat.getParcelableArrayListExtra(intent, Intent.EXTRA_STREAM, Uri::class.java).orEmpty()
            else -> emptyList()
        }.filter { it.scheme == "content" && it.host?.startsWith(activity.packageName) == false } // another app must not make this one share its own files
        if (files.isEmpty()) return
        shared = Intent(Intent.ACTION_SEND_MULTIPLE).setType(intent.type)
            .putExtra(Intent.EXTRA_STREAM, ArrayList(files))
            .addFlags(Intent.FLAG_GRANT_READ_URI_PERMISSION)
        send(AccountEvent.Shared(files.map(::sizeOf)))
    }

    private fun sizeOf(file: Uri): Long? = runCatching {
        activity.contentResolver.query(file, arrayOf(OpenableColumns.SIZE), null, null, null)?.use {
            if (it.moveToFirst() && !it.isNull(0)) it.getLong(0) else null
        }
    }.getOrNull()

    fun askForNotifications() {
        if (Build.VERSION.SDK_INT >= 33 && !askedForNotifications) permission.launch(android.Manifest.permission.POST_NOTIFICATIONS)
        askedForNotifications = true
    }

    override fun invoke(effect: DeviceEffect) {
        when (effect) {
            DeviceEffect.Exit -> activity.finish()

            is DeviceEffect.AskText -> askText(effect)

            is DeviceEffect.Listen -> {
                val intent = Intent(RecognizerIntent.ACTION_RECOGNIZE_SPEECH)
                    .putExtra(RecognizerIntent.EXTRA_LANGUAGE_MODEL, RecognizerIntent.LANGUAGE_MODEL_WEB_SEARCH)
                activity.teleplay.app.state.value.account?.language?.let { intent.putExtra(RecognizerIntent.EXTRA_LANGUAGE, it) }
                onResult = { it.getStringArrayListExtra(RecognizerIntent.EXTRA_RESULTS)?.firstOrNull()?.let(effect.then) }
                start(listOf(intent), t("This device has no speech recognition."), launcher)
            }

            is DeviceEffect.OpenLink ->
                start(listOf(Intent(Intent.ACTION_VIEW, Uri.parse(effect.link))), t("Telegram is not installed. Send the code from another device."))

            is DeviceEffect.OpenElsewhere -> openElsewhere(effect)

            DeviceEffect.SendToTelegram -> start(
                telegramApps.mapNotNull { name ->
                    shared?.let { Intent(it).setPackage(name) }
                },
                t("Install Telegram, then share the file again."),
            )

            is DeviceEffect.ChangeVolume -> changeVolume(effect.by)

            is DeviceEffect.ChangeBrightness -> activity.window.attributes = activity.window.attributes.apply {
                screenBrightness = ((screenBrightness.takeIf { it >= 0 } ?: systemBrightness()) + effect.by).coerceIn(0.01f, 1f)
            }
        }
    }

    private fun systemBrightness() = Settings.System.getInt(activity.contentResolver, Settings.System.SCREEN_BRIGHTNESS, 128) / 255f

    /** Starts the first intent that an app accepts. */
    private fun start(intents: List<Intent>, otherwise: String, forResult: ActivityResultLauncher<Intent>? = null) {
        val started = intents.any { runCatching { if (forResult == null) activity.startActivity(it) else forResult.launch(it) }.isSuccess }
        if (!started) send(AppEvent.Notify(otherwise))
    }

    /** The extras are those of VLC, MX Player, mpv and Just Player. */
    private fun openElsewhere(effect: DeviceEffect.OpenElsewhere) {
        val file = effect.file
        val local = effect.location.startsWith("/")
        val uri = if (local) {
            FileProvider.getUriForFile(
                activity,
                "${activity.packageName}.downloads",
                File(effect.location),
                file.fileName,
            )
        } else {
            Uri.parse(effect.location)
        }
        val intent = Intent(Intent.ACTION_VIEW)
            .setDataAndType(uri, if (file.fileType == FileType.Video) "video/*" else file.mimeType ?: "*/*")
            .addFlags(Intent.FLAG_GRANT_READ_URI_PERMISSION)
            .putExtra("title", file.shownLabel)
            .putExtra("position", effect.positionMs.toInt())
            .putExtra("return_result", true)
        handedOver = HandedOver(profileKey, file)
        start(listOf(intent), t("No other app on this device opens this file. Install one, such as VLC."), otherPlayer)
    }

    private fun playedElsewhere(file: MediaFile, result: Intent): Event? {
        val position = maxOf(result.getIntExtra("position", -1).toLong(), result.getLongExtra("extra_position", -1))
        val end = if (result.getStringExtra("end_by") == "playback_completion") file.durationMs else position
        return PlayerEvent.PlayedElsewhere(file, end).takeIf { end > 0 }
    }

    private fun changeVolume(by: Float) {
        val audio = activity.getSystemService(AudioManager::class.java)
        volumeSteps += by * audio.getStreamMaxVolume(AudioManager.STREAM_MUSIC)
        val steps = volumeSteps.toInt()
        volumeSteps -= steps
        val volume = (audio.getStreamVolume(AudioManager.STREAM_MUSIC) + steps).coerceAtLeast(0)
        if (steps != 0) audio.setStreamVolume(AudioManager.STREAM_MUSIC, volume, AudioManager.FLAG_SHOW_UI)
    }

    private fun askText(effect: DeviceEffect.AskText) {
        val field = EditText(activity).apply {
            inputType = InputType.TYPE_CLASS_TEXT or if (effect.isAddress) InputType.TYPE_TEXT_VARIATION_URI else 0
            if (effect.isAddress) textDirection = View.TEXT_DIRECTION_LTR
            imeOptions = EditorInfo.IME_ACTION_DONE
            setText(effect.text)
            setSelection(effect.text.length)
        }
        val dialog = AlertDialog.Builder(activity).setTitle(effect.title).setView(field).setNegativeButton(t("Cancel"), null)
            .setPositiveButton(t("OK")) { _, _ -> send(effect.then(field.text.toString())) }
            .create()
        field.setOnEditorActionListener { _, _, key -> key?.action == KeyEvent.ACTION_UP || dialog.getButton(AlertDialog.BUTTON_POSITIVE).performClick() }
        dialog.window?.setSoftInputMode(WindowManager.LayoutParams.SOFT_INPUT_STATE_ALWAYS_VISIBLE)
        dialog.show()
        dialog.window?.decorView?.layoutDirection = if (currentLanguage.isRightToLeft) View.LAYOUT_DIRECTION_RTL else View.LAYOUT_DIRECTION_LTR
        field.requestFocus()
    }
}
