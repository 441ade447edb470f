package app.teleplay.core.player

import app.teleplay.core.api.Problem
import app.teleplay.core.backoffMs
import app.teleplay.core.text.Language
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import kotlin.math.abs

/** Why the engine has stopped. */
sealed interface Failure {
    data object Network : Failure

    /** The server responds, but does not get the bytes from Telegram, or has no room to convert: then [converterBusy] is true. */
    data class Upstream(val message: String, val converterBusy: Boolean = false) : Failure

    /** The nodes that respond cannot use the library now. [message] says why, and may say what the administrator must do. */
    data class NoLeader(val message: String) : Failure

    /** A converted stream has broken, for example after a long pause. */
    data object Interrupted : Failure

    data object FileChanged : Failure

    /** The server will not send the file. */
    data class Refused(val message: String) : Failure

    /** The server cannot make this version of the film. */
    data class NotConverted(val message: String) : Failure

    /** The last node with ffmpeg has gone. */
    data class NoConverter(val message: String) : Failure

    /** A decoder has failed. [format] is for people. */
    data class Decoder(val format: String, val hasSoftwareDecoder: Boolean, val isPicture: Boolean = false) : Failure

    /** Another app has taken the decoder. */
    data object DecoderTaken : Failure

    /** The receiver or the television does not accept the sound that is passed to it. */
    data object SoundOutput : Failure

    /** The device has no decoder for any sound track. The engine would play the picture alone. */
    data class NoSound(val format: String) : Failure

    /** The engine cannot read this kind of file, or the file is damaged. */
    data object Unreadable : Failure

    /** The engine has failed for another reason, for example a time-out on a slow device. [name] is its name for the error. */
    data class Unknown(val name: String) : Failure
}

fun Problem.toFailure(): Failure = when (code) {
    "interrupted", "output_changed" -> Failure.Interrupted
    "no_version", "damaged_film", "convert_failed" -> Failure.NotConverted(shownMessage)
    "converter_busy" -> Failure.Upstream(shownMessage, converterBusy = true)
    "no_converter" -> Failure.NoConverter(shownMessage)
    "no_leader" -> Failure.NoLeader(shownMessage)
    "channel_unavailable" -> Failure.Refused(shownMessage)
    else -> failureOfKind()
}

private fun Problem.failureOfKind(): Failure = when (kind) {
    Problem.Kind.Unavailable if code.startsWith("upstream_") || code.startsWith("converter_") -> Failure.Upstream(shownMessage)
    Problem.Kind.Unavailable, Problem.Kind.Unauthorized -> Failure.Network
    Problem.Kind.Changed -> Failure.FileChanged
    Problem.Kind.Gone, Problem.Kind.Refused -> Failure.Refused(shownMessage)
}

/**
 * What the player does about failures. It loads the file again at [retryAt], at the same position, or it has [stopped] and asks the user.
 * Other nodes were already tried when a [Failure.Network] arrives here.
 */
data class Recovery(
    val note: String? = null,
    val retryAt: Long? = null,
    val retries: Int = 0,
    /** The converted streams that have broken since the film has played. */
    val interruptions: Int = 0,
    val software: Boolean = false,
    /** Whether the sound is decoded on this device, whatever the settings say. */
    val decodesSound: Boolean = false,
    val stopped: Boolean = false,
    val otherPlayerMayHelp: Boolean = false,
    /** Whether the user was told that the film has no sound. */
    val silent: Boolean = false,
    /** The failures after which the file was loaded again unchanged, each with its position. */
    val triedAgain: Map<Failure, Long> = emptyMap(),
) {
    /** Whether a failure may be gone at the next try. It is lasting if it comes again at about the same position. */
    fun mayPass(failure: Failure, positionMs: Long): Boolean =
        (failure == Failure.SoundOutput || failure is Failure.Unknown) && triedAgain[failure]?.let { abs(positionMs - it) < SAME_POSITION_MS } != true

    /** Loads the file again unchanged. A receiver first gets time to come back. */
    fun tryAgain(failure: Failure, now: Long, positionMs: Long) = copy(
        note = t("Loading the file again…"),
        retryAt = now + if (failure == Failure.SoundOutput) RECEIVER_PAUSE_MS else 0,
        triedAgain = triedAgain + (failure to positionMs),
    )

    /** Says why the server holds the player's request. Nothing is loaded again. */
    fun held(floodWait: Boolean): Recovery {
        val cause = if (floodWait) withoutAdvice(t("Telegram limits the number of requests. Try again later.")) else t("Telegram does not answer.")
        return copy(note = sentences(cause, t("The player continues by itself.")))
    }

    /** [advice] says what the server lacks to convert the film. */
    fun after(failure: Failure, now: Long, advice: String? = null): Recovery {
        fun retry(note: String, inMs: Long) = copy(note = note, retryAt = now + inMs, retries = retries + 1)
        fun stop(note: String, otherPlayer: Boolean = true) = copy(note = note, retryAt = null, stopped = true, otherPlayerMayHelp = otherPlayer)
        fun suggestOtherPlayer(cause: String) = stop(sentences(cause, t("Another player, such as VLC, may be able to."), advice))
        val soon = if (retries == 0) 0 else backoffMs(retries)
        return when (failure) {
            Failure.Network -> retry(t("The server does not respond. The player continues as soon as it does."), backoffMs(retries))

            is Failure.Upstream -> retry(sentences(withoutAdvice(failure.message), t("The player continues by itself.")), backoffMs(retries))

            is Failure.NoLeader -> retry(sentences(failure.message, t("The player continues by itself.")), backoffMs(retries))

            Failure.Interrupted -> retry(t("Loading the film again…"), soon).copy(interruptions = interruptions + 1)

            Failure.FileChanged -> retry(t("The file has changed on the server. Loading it again…"), soon)

            Failure.DecoderTaken -> retry(t("Another app has used the decoder. Loading the file again…"), soon)

            Failure.SoundOutput if !decodesSound -> retry(t("The sound was not accepted. Decoding it on this device…"), 0).copy(decodesSound = true)

            Failure.SoundOutput -> suggestOtherPlayer(t("This device cannot put out the sound."))

            is Failure.Refused -> stop(failure.message, otherPlayer = false)

            is Failure.NotConverted -> stop(failure.message)

            is Failure.NoConverter -> stop(failure.message)

            is Failure.Decoder if failure.hasSoftwareDecoder && !software ->
                retry(t("Trying a software decoder for {format}…", "format" to failure.format), 0).copy(software = true)

            is Failure.Decoder -> suggestOtherPlayer(t("This device cannot decode {format}.", "format" to failure.format))

            is Failure.NoSound ->
                suggestOtherPlayer(t("This device cannot decode the sound, which is {format}.", "format" to failure.format)).copy(silent = true)

            Failure.Unreadable -> suggestOtherPlayer(t("The app cannot read this file: it has an unknown format, or is damaged."))

            is Failure.Unknown -> stop(t("The player has failed with the error {name}. Try again, or use another player.", "name" to failure.name))
        }
    }

    /** The file plays again, or the user wants to try. */
    fun reset() = Recovery(software = software, decodesSound = decodesSound, silent = silent, triedAgain = triedAgain)
}

/** The server's first sentence names the cause. A translation may have another order, so it stays whole. */
private fun withoutAdvice(message: String) = if (currentLanguage == Language.english) message.substringBefore(". ").removeSuffix(".") + "." else message

private const val SAME_POSITION_MS = 30_000
private const val RECEIVER_PAUSE_MS = 2_000
