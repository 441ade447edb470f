package app.teleplay.core.store

import app.teleplay.core.api.Profile
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.api.Tokens
import app.teleplay.core.api.User
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import java.io.File

/** A user of a server, with what the server has last said about the login. A login that is [watchOnly] cannot change the library. */
@Serializable
data class Account(
    val server: ServerAddress,
    val userId: Int,
    val name: String,
    val watchOnly: Boolean = false,
    /** The profile that the login uses, or null for the person. */
    val profile: Profile? = null,
    val profiles: List<Profile> = emptyList(),
    val hasPin: Boolean = false,
    /** Another login on this device had a PIN and has ended. This account does not open until somebody logs in. */
    val locked: Boolean = false,
    /** The user has come from another account, and has not given this account's PIN yet. It is stored, so that a restart does not skip the PIN. */
    val awaitsPin: Boolean = false,
    /** The tags of the languages that profiles have chosen, by their ids. The person has 0. */
    val languages: Map<Int, String> = emptyMap(),
) {
    val key: String get() = hashName("$userId@${server.bot}")

    /** Identifies the profile among those of all accounts. */
    val profileKey: String get() = profile?.let { "$key-${it.id}" } ?: key

    /** Identifies the profile with what it may see. Screens that were loaded with another key must not be shown. */
    val viewKey: String get() = profile?.takeIf { it.child }?.let { hashName("$profileKey ${it.folderIds.sorted()} ${it.maxAge}") } ?: profileKey

    val shownName: String get() = profile?.name ?: name

    val isChild: Boolean get() = profile?.child == true

    /** Whether the PIN protects the current profile. */
    val needsPin: Boolean get() = hasPin && !isChild

    /** It is null if the current profile follows the device. */
    val language: String? get() = languages[profile?.id ?: 0]

    fun withLanguage(tag: String) = copy(languages = (languages + ((profile?.id ?: 0) to tag)).filterValues { it.isNotEmpty() })

    fun with(user: User) = copy(watchOnly = user.scope != "all", profile = user.profile, hasPin = user.hasPin, awaitsPin = awaitsPin && user.hasPin)
        .run { user.language?.let(::withLanguage) ?: this }
}

@Serializable
data class StoredLogin(
    val account: Account,
    val tokens: Tokens,
    /** The addresses that get the tokens: those that the user has chosen, and the other nodes of that house. */
    @SerialName("house_nodes") val nodes: List<String> = listOf(account.server.origin),
    /** Stored addresses that may be those of any house. One gets the tokens only after it has answered for this server, and the user has agreed. */
    @SerialName("nodes") val uncheckedNodes: List<String> = emptyList(),
)

/** The logins on this device, encrypted. The one that was used last comes first. */
class Accounts(file: File, secrets: SecretStore) {
    private val file = jsonFile<List<StoredLogin>>(file, secrets)

    @Volatile
    var logins: List<StoredLogin> = this.file.read().orEmpty()
        private set

    fun find(account: Account): StoredLogin? = logins.find { it.account.key == account.key }

    fun putFirst(login: StoredLogin) = change { all -> listOf(login) + all.filter { it.account.key != login.account.key } }

    fun update(account: Account, update: (StoredLogin) -> StoredLogin) = change { all ->
        all.map { if (it.account.key == account.key) update(it) else it }
    }

    fun remove(account: Account) = change { all -> all.filter { it.account.key != account.key } }

    fun setLocked(locked: Boolean) = change { all -> all.map { it.copy(account = it.account.copy(locked = locked)) } }

    @Synchronized
    private fun change(change: (List<StoredLogin>) -> List<StoredLogin>) {
        val changed = change(logins)
        if (changed == logins) return
        logins = changed
        file.write(changed)
    }
}
