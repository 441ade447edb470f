package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Query
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.WorkSource
import app.teleplay.core.api.episodeCode
import app.teleplay.core.api.shownArtist
import app.teleplay.core.api.shownLabel
import app.teleplay.core.api.thumbnail
import app.teleplay.core.player.Playback
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Credit
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Header
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.plural
import app.teleplay.core.text.t

/** Only the songs that name no album have no title. */
internal val Work.shownTitle: String get() = title.ifEmpty { t("Other songs") }

/** Returns "S1 E2" for an episode, "S1 E1–3" for several, "Part 2" for a part of a film, and else null. */
internal val MediaFile.placeInWork: String?
    get() = work?.run {
        val range = lastEpisode?.takeIf { it > (episode ?: 0) }?.let { "–$it" }.orEmpty()
        when {
            kind == WorkKind.Series && episode != null -> episodeCode(season, "$episode$range")
            role == "part" && part != null -> t("Part {number}", "number" to part)
            else -> null
        }
    }

/** What tells a file from the others of its work: "S1 E2 · The Ferry", "Part 2", "Director's Cut". */
internal val MediaFile.titleInWork: String get() = song?.title ?: listOfNotNull(placeInWork, work?.shownLabel).joinFacts().ifEmpty { shownLabel }

/** Specials are season 0. */
internal val MediaFile.seasonInWork: Int get() = if (work?.role == "special") 0 else work?.season ?: 1

internal fun seasonTitle(season: Int) = if (season == 0) t("Specials") else t("Season {number}", "number" to season)

/** The name of the film or series, and the line below it with the episode and the chapter. */
val Playback.titles: Pair<String, String>
    get() {
        val ofEpisode = file.work?.takeIf { file.isEpisode }?.let { listOfNotNull(it.title, file.placeInWork, episodeTitle) }
        val parts = ofEpisode?.takeIf { it.size > 1 } ?: file.shownLabel.split(" · ")
        return parts.first() to (parts.drop(1) + listOfNotNull(chapterAt(positionMs)?.title)).joinFacts()
    }

/** The query that has the plot of a card. */
internal val Item.detailsQuery: Query? get() = (work?.id ?: file?.work?.id)?.let(Query::Details)

internal fun AppState.details(query: Query?): Work? = query?.let(::content)?.works?.firstOrNull()

/** The header that [page] has with this focus, or null. A wall without cards has its title there. */
fun AppState.header(page: Page, focus: Focus): Header? {
    val item = page.describedItem(focus) ?: return page.header ?: page.title?.takeIf { page.describesFocus }?.let(::Header)
    val file = item.file
    val work = details(item.detailsQuery) ?: item.work ?: file?.work?.toWork()
        ?: return Header(item.title, facts = listOfNotNull(item.detail), badges = item.badges, backdrop = item.picture)
    val header = work.header()
    if (item.work != null || file == null) return header
    val ofFile = header.copy(badges = file.badges, backdrop = header.backdrop ?: file.thumbnail)
    if (file.work?.role == "version") return ofFile
    return ofFile.copy(
        subtitle = file.titleInWork,
        facts = listOfNotNull(work.year?.toString(), lengthOf(file.duration)) + work.genres.take(MAX_GENRES),
        plot = work.files.find { it.id == file.id }?.plot ?: work.plot,
    )
}

fun Work.header(): Header {
    val seasonCount = plural(seasons, "{count} season", "{count} seasons")
    val amount = when (kind) {
        WorkKind.Film -> listOfNotNull(lengthOf(duration))
        WorkKind.Series -> listOfNotNull(seasonCount.takeIf { seasons > 1 }, episodeCount(episodes).takeIf { episodes > 0 })
        WorkKind.Album -> listOfNotNull(if (book) t("Audiobook") else plural(songs, "{count} song", "{count} songs").takeIf { songs > 0 }, lengthOf(duration))
    }
    val cover = (posterUrl?.let(::Picture) ?: thumbnail).takeIf { kind == WorkKind.Album }
    return Header(
        title = shownTitle,
        subtitle = shownArtist,
        age = minAge?.let { "$it+" },
        facts = (listOfNotNull(year?.toString()) + amount + genres.take(MAX_GENRES)).distinct(),
        badges = play?.badges.orEmpty(),
        plot = plot,
        backdrop = backdropUrl?.let(::Picture) ?: thumbnail.takeIf { cover == null },
        cover = cover,
        credit = source?.credit(),
        rating = audienceRating.takeIf { it > 0 }?.let { currentLanguage.number(it, decimals = 1) },
    )
}

/** TMDB's terms prescribe these words. */
internal const val TMDB_NOTICE = "This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise approved by TMDB."

private fun WorkSource.credit() = when (provider) {
    WorkSource.TMDB -> Credit(TMDB_NOTICE, logo)
    WorkSource.TVMAZE -> Credit(t("Source: TVmaze, {address}. Licence: CC BY-SA.", "address" to (url?.substringAfter("://") ?: "tvmaze.com")))
    else -> null
}

internal fun lengthOf(seconds: Double) = formatLength((seconds * 1_000).toLong()).takeIf { seconds > 0 }

private const val MAX_GENRES = 2
