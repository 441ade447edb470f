package app.teleplay.core.api

import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.t
import app.teleplay.core.text.translated

// The server sends some names with English words of its own. These are translated here, and the names that users have given stay.

val Folder.shownName: String get() = if (id == ROOT) t("Library") else name

val MediaList.shownName: String
    get() = when (id) {
        WATCH_LATER -> t("Watch later")
        FAVOURITES -> t("Favourites")
        else -> name
    }

val Work.shownArtist: String? get() = artist?.let(::shownPerson)

internal fun shownPerson(name: String) = if (name in unnamedPeople) translated(name) else name

private val unnamedPeople = setOf(inEnglish { t("Various artists") }, inEnglish { t("A person without a name") })

val FileWork.shownLabel: String? get() = label?.let { if (labelText == null) it else translated(it, labelText) }

/** The server's label is like "Harbour · S1 E2 · The Ferry" for an episode, and like "Harbour Part 2" for a part of a film. */
val MediaFile.shownLabel: String
    get() {
        if (work?.role == "part") return partInLabel.replace(label) { t("Part {number}", "number" to it.groupValues[1]) }
        if (episode == null && work?.labelText == null) return label
        return label.split(" · ").joinToString(" · ") { part ->
            val code = episodeInLabel.matchEntire(part)?.destructured?.let { (season, episodes) -> episodeCode(season.toIntOrNull(), episodes) }
            code ?: work?.takeIf { it.label == part }?.shownLabel ?: part
        }
    }

private val partInLabel = Regex("""\bPart (\d+)$""")
private val episodeInLabel = Regex("""(?:S(\d+) )?E([\d½–]+)""")

/** [episodes] is a number, or a range such as "1–3". */
internal fun episodeCode(season: Int?, episodes: String) =
    if (season == null) t("E{episode}", "episode" to episodes) else t("S{season} E{episode}", "season" to season, "episode" to episodes)
