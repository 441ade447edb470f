package app.teleplay.core.api

import app.teleplay.core.Clock
import app.teleplay.core.backoffMs
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.put

sealed interface LoginStep {
    data object Starting : LoginStep

    data class Waiting(val code: LoginCode, val expiresAt: Long) : LoginStep

    /** The login tries again by itself. */
    data class Failed(val message: String) : LoginStep

    /** The user has tapped "Not me" or a wrong number. */
    data object Refused : LoginStep

    data class Done(val user: User, val tokens: Tokens) : LoginStep
}

@Serializable
private class Verified(val user: User? = null, val accessToken: String = "", val refreshToken: String = "")

/** Logs in by a code on the screen. An expired code is replaced as soon as somebody can see it. */
class Login(
    private val send: suspend (Call) -> ByteArray,
    private val deviceName: String,
    private val clock: Clock,
    private val untilVisible: suspend () -> Unit = {},
) {
    private var waiting: LoginStep.Waiting? = null
    private var intervalMs = 0L

    /** The steps end with [LoginStep.Done] or [LoginStep.Refused]. */
    fun steps(): Flow<LoginStep> = flow {
        var failures = 0
        while (true) {
            try {
                val code = waiting?.takeIf { clock.now() < it.expiresAt } ?: newCode()
                emit(code)
                emit(verify(code.code) ?: continue)
                return@flow
            } catch (e: Problem) {
                when (e.code) {
                    "access_denied" -> return@flow emit(LoginStep.Refused)
                    "code_expired" -> waiting = null
                    "slow_down" -> intervalMs += 5_000
                    else -> emit(LoginStep.Failed(e.shownMessage))
                }
                delay(maxOf(e.retryAfterMs, if (waiting == null && e.code == "code_expired") 0 else backoffMs(failures++)))
            }
        }
    }

    private suspend fun newCode(): LoginStep.Waiting {
        untilVisible()
        val body = buildJsonObject {
            put("device_name", deviceName)
            put("client", "android")
        }
        val code = send(Call("POST", "/api/auth/code/generate", body = body)).decode<LoginCode>()
        intervalMs = code.interval * 1_000L
        return LoginStep.Waiting(code, clock.now() + code.expiresIn * 1_000L).also { waiting = it }
    }

    /** Returns null if the user has not confirmed the code yet. */
    private suspend fun verify(code: LoginCode): LoginStep.Done? {
        val asked = clock.now()
        val body = buildJsonObject {
            put("device_code", code.deviceCode)
            put("wait", 25)
        }
        val result = send(Call("POST", "/api/auth/code/verify", body = body, timeoutMs = 35_000)).decode<Verified>()
        if (result.user != null) return LoginStep.Done(result.user, Tokens(result.accessToken, result.refreshToken))
        delay(intervalMs - (clock.now() - asked))
        return null
    }
}
