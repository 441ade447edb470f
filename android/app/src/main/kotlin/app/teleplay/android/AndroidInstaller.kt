package app.teleplay.android

import android.app.PendingIntent
import android.content.BroadcastReceiver
import android.content.Context
import android.content.Intent
import android.content.pm.PackageInfo
import android.content.pm.PackageInstaller
import android.content.pm.PackageManager
import android.os.Build
import androidx.core.content.IntentCompat
import androidx.core.content.pm.PackageInfoCompat
import app.teleplay.core.logFailure
import app.teleplay.core.run.AppPackage
import app.teleplay.core.run.Installer
import app.teleplay.core.run.updateFailed
import app.teleplay.core.state.AppEvent
import java.io.File
import java.io.IOException

@Suppress("DEPRECATION") // Android 6 to 8 know only GET_SIGNATURES, and some later ones read a file's keys only with both flags
internal class AndroidInstaller(private val context: Context) : Installer {
    private val packages = context.packageManager
    private val withKeys = PackageManager.GET_SIGNATURES or if (Build.VERSION.SDK_INT >= 28) PackageManager.GET_SIGNING_CERTIFICATES else 0

    private fun PackageInfo.toApp() =
        AppPackage(packageName, PackageInfoCompat.getLongVersionCode(this), signatures.orEmpty().map { it.toCharsString() }.toSet())

    override fun installed() = packages.getPackageInfo(context.packageName, withKeys).toApp()

    override fun describe(apk: File) = packages.getPackageArchiveInfo(apk.path, withKeys)?.toApp()

    override fun install(apk: File) {
        val installer = packages.packageInstaller
        val parameters = PackageInstaller.SessionParams(PackageInstaller.SessionParams.MODE_FULL_INSTALL).apply { setAppPackageName(context.packageName) }
        val result = PendingIntent.getBroadcast(context, 0, Intent(context, InstallReceiver::class.java), PendingIntent.FLAG_MUTABLE)
        try {
            installer.mySessions.forEach { runCatching { installer.abandonSession(it.getSessionId()) } } // sessionId would be a hidden field
            installer.openSession(installer.createSession(parameters)).use { session ->
                session.openWrite(apk.name, 0, apk.length()).use {
                    it.write(apk.readBytes())
                    session.fsync(it)
                }
                session.commit(result.intentSender)
            }
        } catch (e: SecurityException) {
            throw IOException("this user may not install apps", e)
        }
    }
}

/** Shows Android's question about an update, and tells the user of a failure. */
class InstallReceiver : BroadcastReceiver() {
    override fun onReceive(context: Context, intent: Intent) {
        val failure = when (intent.getIntExtra(PackageInstaller.EXTRA_STATUS, PackageInstaller.STATUS_FAILURE)) {
            PackageInstaller.STATUS_SUCCESS -> null
            PackageInstaller.STATUS_PENDING_USER_ACTION -> runCatching { ask(context, intent) }.exceptionOrNull()
            else -> IOException(intent.getStringExtra(PackageInstaller.EXTRA_STATUS_MESSAGE))
        } ?: return
        logFailure("The update has failed", failure)
        context.teleplay.app.send(AppEvent.Notify(updateFailed))
    }

    private fun ask(context: Context, status: Intent) {
        val question = checkNotNull(IntentCompat.getParcelableExtra(status, Intent.EXTRA_INTENT, Intent::class.java))
        context.startActivity(question.addFlags(Intent.FLAG_ACTIVITY_NEW_TASK))
    }
}
