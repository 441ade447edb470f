package app.teleplay.android

import android.app.Application
import android.app.PendingIntent
import android.content.Context
import android.content.Intent
import android.content.res.Configuration
import app.teleplay.core.run.App
import app.teleplay.core.run.Threads
import app.teleplay.core.run.preferencesFile
import app.teleplay.core.state.AppEvent
import app.teleplay.core.store.CrashFile
import app.teleplay.core.store.SecretStore
import kotlinx.coroutines.MainScope

/** Holds the app for the life of the process, so that music and downloads continue without the activity. */
open class TelePlayApplication : Application() {
    val scope = MainScope()
    val device by lazy { AndroidDevice(this, secrets()) }
    val engine: Media3Engine by lazy { Media3Engine(this, device.preferencesFile().read()?.television ?: device.isTv, scope) { app.send(it) } }
    private val lazyApp: Lazy<App> = lazy { App(device, engine, Threads(scope)).also { watchNetwork(this, it::send) } }
    val app: App by lazyApp

    /** Android's own handler then logs the crash and ends the process. */
    override fun onCreate() {
        super.onCreate()
        val crashFile = CrashFile(filesDir)
        val system = Thread.getDefaultUncaughtExceptionHandler()
        Thread.setDefaultUncaughtExceptionHandler { thread, crash ->
            runCatching { crashFile.write(crash, System.currentTimeMillis()) }
            system?.uncaughtException(thread, crash)
        }
    }

    override fun onConfigurationChanged(configuration: Configuration) {
        super.onConfigurationChanged(configuration)
        if (lazyApp.isInitialized()) app.send(AppEvent.DeviceLanguages(configuration.languageTags))
    }

    protected open fun secrets(): SecretStore = KeystoreSecrets()
}

val Context.teleplay: TelePlayApplication get() = applicationContext as TelePlayApplication

/** Opens the app from a notification. */
internal fun Context.openAppIntent(): PendingIntent = PendingIntent.getActivity(this, 0, Intent(this, MainActivity::class.java), PendingIntent.FLAG_IMMUTABLE)
