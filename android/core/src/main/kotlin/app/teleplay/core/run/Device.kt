package app.teleplay.core.run

import app.teleplay.core.api.HomeNetwork
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.StoredEntry
import app.teleplay.core.state.WatchNextEntry
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SecretStore
import app.teleplay.core.store.jsonFile
import app.teleplay.core.text.Languages
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.launch
import kotlinx.serialization.Serializable
import java.io.File

/** What the app needs from the system on which it runs. */
interface Device {
    /** The name that the bot shows when it asks the user to confirm the login. */
    val name: String

    /** Whether the device seems to be a television. The user's setting overrides it. */
    val isTv: Boolean

    /** The installed app's version, if the system knows one. */
    val version: AppVersion? get() = null

    val installer: Installer? get() = null

    val languages: Languages get() = Languages.onlyEnglish

    /** The languages in the system's settings, the preferred one first. */
    val languageTags: List<String> get() = emptyList()
    val filesDirectory: File

    /** The system may delete these files. */
    val cacheDirectory: File
    val secrets: SecretStore

    fun run(effect: DeviceEffect)

    /** Writes a line to the system's log. Any thread may call this. */
    fun log(line: String) = Unit

    /** Searches the home network by mDNS while it is collected, and emits the origin of each node. */
    fun discover(): Flow<String>

    /** Returns null while the default network is the right one for private addresses. Any thread may call this. */
    fun homeNetwork(): HomeNetwork? = null

    /** The television's row "Watch Next". It is null on other devices. */
    val watchNext: WatchNextRow?
}

/** A later version has a larger [versionCode]. */
@Serializable
data class AppVersion(val version: String = "", val versionCode: Long = 0)

fun Device.preferencesFile() = jsonFile<Preferences>(File(filesDirectory, "preferences.json"))

/** The methods may block. */
interface WatchNextRow {
    fun read(): List<StoredEntry>

    fun delete(rowId: Long)

    fun insert(entry: WatchNextEntry, poster: File?)
}

/** The directory that [Thumbnails] uses below [Device.cacheDirectory]. */
const val THUMBNAILS_DIRECTORY = "thumbnails"

/** The threads of the app. [main] runs the reducers. [disk] runs one task at a time, so that writes keep their order. */
class Threads(val main: CoroutineScope, val io: CoroutineDispatcher = Dispatchers.IO) {
    val disk: CoroutineDispatcher = io.limitedParallelism(1)
}

/** Keeps one job running for each key that is wanted. */
internal class KeyedJobs<K>(private val scope: CoroutineScope, private val work: suspend CoroutineScope.(K) -> Unit) {
    private val jobs = HashMap<K, Job>()

    fun want(keys: Set<K>) {
        (jobs.keys - keys).forEach { jobs.remove(it)?.cancel() }
        (keys - jobs.keys).forEach { key -> jobs[key] = scope.launch { work(key) } }
    }

    fun want(key: K?) = want(key?.let(::setOf).orEmpty())
}
