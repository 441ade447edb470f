package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.text.plural
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t

/** What a card says of a file that Telegram no longer has. */
internal val MediaFile.lossMark: String?
    get() = when {
        lastCopy -> t("Last copy")
        isGone -> t("Missing")
        else -> null
    }

/** The warning before an action that releases [count] last copies, or null if there are none. */
internal fun lastCopyWarning(count: Int): String? {
    if (count == 0) return null
    val danger = plural(
        count,
        "This includes the last copy of {count} file that Telegram no longer has. It can be lost for good.",
        "This includes the last copies of {count} files that Telegram no longer has. They can be lost for good.",
    )
    return sentences(danger, t("The web app can send last copies to Telegram again, under Settings, At home."))
}
