package app.teleplay.core.api

import app.teleplay.core.text.Text
import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.translated
import kotlinx.serialization.Serializable
import okhttp3.Response
import java.io.IOException

/** A failure with an English [message] for logs, and a [shownMessage] for people. It is an IOException, so that a player passes it on. */
class Problem(
    val kind: Kind,
    override val message: String,
    val code: String = "",
    val retryAfterMs: Long = 0,
    val requestId: String? = null,
    val text: Text? = null,
) : IOException(message) {
    val shownMessage: String get() = translated(message, text)

    enum class Kind {
        /** Another node, or the same one later, may succeed. */
        Unavailable,

        /** The token or the ticket is not valid. */
        Unauthorized,

        /** The file, folder or login code does not exist any more. */
        Gone,

        /** The file has other bytes than when it was opened. */
        Changed,

        /** The same request would fail again. */
        Refused,
    }

    companion object {
        fun unreachable() = Problem(Kind.Unavailable, inEnglish { t("The server does not respond. Check that it runs, and that this device is online.") })

        fun notTelePlay(): Problem {
            val message = inEnglish { t("Something other than TelePlay responds at this address. Check the address and the network.") }
            return Problem(Kind.Unavailable, message, "foreign")
        }

        fun interrupted() = Problem(Kind.Unavailable, inEnglish { t("The converted film has stopped arriving.") }, "interrupted")

        /** Reads the error in a response. */
        internal fun of(response: Response): Problem {
            val body = decodeOrNull<ErrorBody>(response.peekBody(MAX_ERROR_BYTES).string())
                ?: return if (response.code >= 500) unreachable() else notTelePlay()
            // What a locked login was refused works again when a profile is chosen, so downloads and positions must wait.
            val kind = when (response.code) {
                401 -> Kind.Unauthorized
                404, 410 -> Kind.Gone
                429, in 500..599 -> Kind.Unavailable
                else -> if (body.code == "login_locked") Kind.Unavailable else Kind.Refused
            }
            val retryAfter = response.header("Retry-After")?.toLongOrNull()?.coerceIn(0, 3_600) ?: 0
            val error = body.errors.firstOrNull() ?: FieldError(body.detail, body.detailText)
            return Problem(kind, error.message, body.code, retryAfter * 1_000, body.requestId, error.messageText)
        }
    }
}

private const val MAX_ERROR_BYTES = 16_384L

@Serializable
private class ErrorBody(
    val detail: String,
    val code: String,
    val requestId: String? = null,
    val errors: List<FieldError> = emptyList(),
    val detailText: Text? = null,
)

@Serializable
private class FieldError(val message: String, val messageText: Text? = null)

internal inline fun <reified T> decodeOrNull(text: String): T? = try {
    json.decodeFromString<T>(text)
} catch (_: IllegalArgumentException) {
    null
}

/** Returns null if [block] fails with a [Problem]. */
inline fun <T> orNull(block: () -> T): T? = try {
    block()
} catch (_: Problem) {
    null
}
