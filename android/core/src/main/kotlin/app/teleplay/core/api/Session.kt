package app.teleplay.core.api

import app.teleplay.core.backoffMs
import app.teleplay.core.text.inEnglish
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.delay
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.put

/** Tokens, as the server sends them. [user] says for which profile they are, and is null if that is unknown, as for stored tokens. */
@Serializable
class Grant(val accessToken: String, val refreshToken: String, val user: User? = null) {
    val tokens: Tokens get() = Tokens(accessToken, refreshToken)
}

/** The response to a switch of the profile. Without a [refreshToken], the earlier one stays valid. */
@Serializable
private class Switched(val accessToken: String, val refreshToken: String? = null, val user: User? = null)

/**
 * Sends requests as one [profile] of a user of the server that has this [bot], and renews the access token when it has expired or is empty.
 *
 * The server refuses a token after the login has switched its profile, and the next token is for the new profile. A session never uses that one,
 * so no request of one profile counts for another.
 */
class Session(
    val server: Server,
    private val bot: String,
    tokens: Tokens,
    private val onRenewed: suspend (Grant) -> Unit,
    private val onEnded: () -> Unit,
    private val profile: Profile? = null,
) {
    @Volatile
    private var grant = Grant(tokens.accessToken, tokens.refreshToken)
    private val renewal = Mutex()

    suspend fun send(call: Call): ByteArray = withToken { server.send(call, it) }

    suspend fun <T> withToken(block: suspend (String) -> T): T {
        val used = grant.let { if (it.accessToken.isEmpty()) renew(it) else it }
        return try {
            block(tokenOf(used))
        } catch (e: Problem) {
            if (e.kind != Problem.Kind.Unauthorized) throw e
            block(tokenOf(renew(used)))
        }
    }

    /** Switches the login to a profile, or with null to the person. The server checks each [pin] that it gets. */
    suspend fun switchProfile(id: Int?, pin: String?): Unit = withToken { token ->
        renewal.withLock { withContext(NonCancellable) { keep(requestSwitch(id, pin, token)) } }
    }

    private suspend fun requestSwitch(id: Int?, pin: String?, token: String): Grant {
        val body = buildJsonObject {
            put("profile_id", id)
            if (pin != null) put("pin", pin)
        }
        val switched = server.send(Call("POST", "/api/auth/profile", body = body), token).decode<Switched>()
        return Grant(switched.accessToken, switched.refreshToken ?: grant.refreshToken, switched.user)
    }

    private fun isForOtherProfile(grant: Grant) = grant.user != null && grant.user.profile?.id != profile?.id

    private fun tokenOf(grant: Grant): String {
        if (isForOtherProfile(grant)) throw Problem(Problem.Kind.Unavailable, inEnglish { t("The login has another profile now.") }, "other_profile")
        return grant.accessToken
    }

    private suspend fun keep(new: Grant) {
        grant = new
        onRenewed(new)
    }

    /** A refresh token works only once. So one request renews for all, and it is not cancelled with its caller. */
    private suspend fun renew(expired: Grant): Grant = renewal.withLock {
        if (grant === expired || grant.accessToken.isEmpty()) {
            // On another network, another server may have the same address. It would refuse the refresh token, and so end the login.
            if (server.botName() != bot) {
                throw Problem(Problem.Kind.Unavailable, inEnglish { t("Another TelePlay server has this address on this network.") }, "foreign")
            }
            withContext(NonCancellable) { keep(narrowed(refresh(grant.tokens))) }
        }
        grant
    }

    /** If a child's profile was chosen without a network, the server still has an adult's. It learns of the choice before any other request. */
    private suspend fun narrowed(renewed: Grant): Grant {
        if (profile?.child != true || !isForOtherProfile(renewed) || renewed.user?.profile?.child == true) return renewed
        keep(Grant("", renewed.refreshToken))
        return try {
            requestSwitch(profile.id, pin = null, renewed.accessToken)
        } catch (e: Problem) {
            if (e.kind == Problem.Kind.Gone || e.kind == Problem.Kind.Refused) renewed else throw e
        }
    }

    /** A lost response must be asked for again soon: after 30 seconds the server takes the old refresh token for a stolen one. */
    private suspend fun refresh(expired: Tokens, failures: Int = 0): Grant = try {
        val body = buildJsonObject { put("refresh_token", expired.refreshToken) }
        server.send(Call("POST", "/api/auth/refresh", body = body, repeatable = true, timeoutMs = 5_000)).decode()
    } catch (e: Problem) {
        if (e.kind == Problem.Kind.Unauthorized) onEnded()
        if (e.code !in setOf("", "unanswered") || failures == REFRESH_RETRIES) throw e
        delay(backoffMs(failures))
        refresh(expired, failures + 1)
    }
}

internal suspend inline fun <reified T> Session.read(path: String, query: Map<String, Any?> = emptyMap()): T = send(Call("GET", "/api/$path", query)).decode()

private const val REFRESH_RETRIES = 3
