package app.teleplay.core.testing

import app.teleplay.core.api.Access
import app.teleplay.core.api.Content
import app.teleplay.core.api.FileType
import app.teleplay.core.api.FileWork
import app.teleplay.core.api.FilmFacts
import app.teleplay.core.api.Folder
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Profile
import app.teleplay.core.api.Series
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkKind
import app.teleplay.core.store.Account

val sampleServer = ServerAddress("http://192.168.1.5:8000", "teleplay_bot")
val sampleAccount = Account(sampleServer, userId = 1, name = "Parent")
val sampleChild = Profile(11, "Mia", child = true)
val sampleAdult = Profile(12, "Grandpa")

/** An account with a PIN, two children and a second adult. */
val sampleFamily = sampleAccount.copy(profiles = listOf(sampleChild, sampleAdult, Profile(13, "Ben", child = true)), hasPin = true)

fun film(id: Int, name: String = "Film $id", startAt: Int = 0) =
    MediaFile(id, "$name.mkv", 2_400_000_000, FileType.Video, sampleAccount.userId, label = name, duration = 6e3, thumbnailUrl = "/t/$id", startAt = startAt)

fun episode(number: Int, season: Int = 1) =
    film(100 * season + number, "Harbour · S$season E$number").copy(series = "Harbour", season = season, episode = number, duration = 2_700.0)

fun song(id: Int) = MediaFile(id, "Song $id.flac", 30_000_000, FileType.Audio, sampleAccount.userId, label = "Song $id", duration = 200.0)

fun photo(id: Int) = MediaFile(id, "Photo $id.jpg", 3_000_000, FileType.Image, sampleAccount.userId, label = "Photo $id", thumbnailUrl = "/t/$id")

val sampleSeries = Series("harbour", "Harbour", episodes = 8, watched = 1, cover = episode(1), next = episode(2), workId = 500)

val sampleHome = Content(
    files = listOf(film(9).copy(favorite = true)),
    continueWatching = listOf(film(1, startAt = 1_500), film(2, startAt = 4_000).copy(media = FilmFacts("4K", hdr = true, channels = 6))),
    nextUp = listOf(episode(2)),
    recent = (3..8).map { film(it) },
    folders = listOf(Folder(1, "Films", totalCount = 40), Folder(2, "Holidays", access = Access.View, ownerName = "Guest")),
)

/** A film as a list of works gives it. */
fun filmWork(id: Int, title: String = "Work $id") = Work(
    id,
    WorkKind.Film,
    title,
    year = 2020,
    genres = listOf("Drama"),
    minAge = 12,
    duration = 6e3,
    posterUrl = "/poster/$id",
    backdropUrl = "/backdrop/$id",
    play = film(1_000 + id, title).copy(work = FileWork(id, WorkKind.Film, title, "version")),
)

/** A series of two seasons and a special, with its details. The second episode of the second season is started. */
val seriesWork: Work = run {
    fun file(season: Int, number: Int) = episode(number, season).copy(
        work = FileWork(500, WorkKind.Series, "Harbour", if (season == 0) "special" else "episode", season = season, episode = number, label = "Tide $number"),
        plot = "The plot of episode $number.",
        startAt = if (season == 2 && number == 2) 600 else 0,
    )
    val files = listOf(file(0, 1)) + (1..2).flatMap { season -> (1..6).map { file(season, it) } }
    filmWork(
        500,
        "Harbour",
    ).copy(kind = WorkKind.Series, seasons = 2, episodes = 12, play = file(2, 2), plot = "A town by the sea.", seriesKey = "harbour", files = files)
}

val albumWork: Work = (1..9).map { song(it).copy(work = FileWork(600, WorkKind.Album, "Tides", "song", episode = it)) }.let {
    Work(600, WorkKind.Album, "Tides", 2024, "The Waves", thumbnailUrl = "/t/4", songs = it.size, play = it.first(), files = it)
}

/** A book of three files of 25 minutes. The second one is started. */
val bookWork: Work = run {
    val place = FileWork(700, WorkKind.Album, "The Long Road", "song", book = true, coverUrl = "/cover/7")
    val files = (1..3).map { song(700 + it).copy(label = "Part $it", duration = 1_500.0, startAt = if (it == 2) 600 else 0, work = place) }
    place.toWork().copy(duration = 4_500.0, songs = files.size, play = files[1], files = files)
}
