package app.teleplay.core.player

import app.teleplay.core.api.NO_TRACK
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.Wish
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t

/** The server's plan for the open film, and the step of it that plays. Without a plan the device reads the file itself. */
data class Ladder(
    val plan: Plan? = null,
    /** Whether the next load asks for a new plan. A load after a network failure does not, because the leader may be the node that has failed. */
    val outdated: Boolean = true,
    /** The [Track.number] that the user has chosen. It is null if the server chooses. */
    val audio: Int? = null,
    val subtitle: Int? = null,
    val quality: Int? = null,
    /** The versions that did not play. null is the file itself. */
    val failed: Set<String?> = emptySet(),
    /** Whether the device has failed on the film's own picture. */
    val needsOtherPicture: Boolean = false,
    /** The subtitle track that the engine has not found in the file, although it draws that kind. An example is VobSub in a DVD's file. */
    val undrawn: Int? = null,
    /** Whether the server had no room to convert the picture. Until the next plan, a flawed step goes first. */
    val busy: Boolean = false,
    /** Whether the engine cannot seek in the file itself. That step then comes last. */
    val unseekable: Boolean = false,
    /** Whether a song or a download needs a plan, because its file is not enough. */
    val wantsPlan: Boolean = false,
) {
    val step: PlanStep?
        get() {
            val usable = plan?.steps.orEmpty().filter { it.kind != "external" && it.version !in failed && (it.convertsPicture || !needsOtherPicture) }
                .sortedBy { unseekable && it.version == null }
            return usable.find { if (busy) !it.convertsPicture else it.convertsPicture && plan?.chosenSubtitle == undrawn } ?: usable.firstOrNull()
        }

    /** The version that the server converts, or null. */
    val version: String? get() = step?.version

    /** Why a flawed step plays. */
    val advice: String? get() = if (busy) t("The server is too busy to convert the picture.") else plan?.shownAdvice

    /** The server knows only the tracks that the plan lists. */
    val wish: Wish get() = Wish(audio, subtitle?.let { if (it < plan?.subtitles.orEmpty().size) it else NO_TRACK }, quality)

    /** The subtitle track that the server draws into the picture, or null. */
    val burnt: Int? get() = plan?.chosenSubtitle?.takeIf { step?.convertsPicture == true && isPicture(it) }

    fun isPicture(subtitle: Int): Boolean = plan?.subtitles?.getOrNull(subtitle)?.isPicture == true

    /** Returns the ladder on its first step. A picture that the device has failed on is not tried again. */
    fun restarted() = copy(failed = emptySet())

    /** Returns the ladder that asks for the first plan of a song or a download, or null if no plan can help. */
    fun afterFile(failure: Failure): Ladder? = copy(failed = setOf(null), wantsPlan = true).takeIf { causeOf(failure) != null }

    /** Returns the ladder on the next step, or null if no other step can help. */
    fun after(failure: Failure): Ladder? {
        if (step == null || causeOf(failure) == null) return null
        val picture = needsOtherPicture || (failure is Failure.Decoder && failure.isPicture)
        return copy(failed = failed + version, needsOtherPicture = picture, outdated = true).takeIf { it.step != null }
    }
}

/** Returns a sentence about a failure that another step may cure, and null for other failures. */
private fun causeOf(failure: Failure): String? = when (failure) {
    is Failure.Decoder -> t("This device cannot decode {format}.", "format" to failure.format)
    is Failure.NoSound -> t("This device cannot decode {format}.", "format" to failure.format)
    Failure.SoundOutput -> t("This device cannot put out the sound.")
    Failure.Unreadable -> t("The app cannot read the film in this form.")
    is Failure.Unknown -> t("The player has failed with the error {name}.", "name" to failure.name)
    is Failure.NotConverted -> t("The film could not be converted in this way.")
    else -> null
}

/** Tells the user why the film continues with [step]. */
internal fun noteFor(failure: Failure, step: PlanStep): String {
    val remedy = when (step.kind) {
        "picture" -> t("The server converts the picture.")
        "sound" -> t("The server converts the sound.")
        "container" -> t("The server adapts the film to this device.")
        else -> t("The app tries the file as it is.")
    }
    return sentences(causeOf(failure), remedy)
}
