package app.teleplay.core.run

import app.teleplay.core.logFailure
import app.teleplay.core.text.t
import java.io.File
import java.io.IOException

/** An app as Android sees it. [keys] are the certificates with which it is signed. */
data class AppPackage(val name: String, val versionCode: Long, val keys: Set<String>)

/** The system's installer. The methods may block. */
interface Installer {
    fun installed(): AppPackage

    /** Returns null if the file is no app. */
    fun describe(apk: File): AppPackage?

    /** Copies the file. The system then asks the user. It fails with an IOException. */
    fun install(apk: File)
}

/** Installs [bytes] by way of [file], if they are a newer version of this app. Returns null, or the reason why it has not. */
internal fun Installer.update(bytes: ByteArray, file: File): String? = try {
    file.writeBytes(bytes)
    obstacle(installed(), describe(file)).also { if (it == null) install(file) }
} catch (e: IOException) {
    logFailure("The update has failed", e)
    updateFailed
} finally {
    file.delete()
}

val updateFailed: String get() = t("Android has not installed the update. Check the free space, and that TelePlay may install apps.")

private fun obstacle(installed: AppPackage, offered: AppPackage?): String? = when {
    offered == null || offered.name != installed.name || offered.versionCode <= installed.versionCode || offered.keys.isEmpty() ->
        t("The server's file is no newer version of this app. Ask the person who runs the server.")

    offered.keys != installed.keys ->
        t("The update is signed with another key. Build it with this app's key, or remove this app first, which deletes its logins and downloads.")

    else -> null
}
