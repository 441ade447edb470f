package app.teleplay.core.testing

import app.teleplay.core.api.Access
import app.teleplay.core.api.Content
import app.teleplay.core.api.FileType
import app.teleplay.core.api.FilmFacts
import app.teleplay.core.api.Folder
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Series
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.store.Account

val sampleServer = ServerAddress("http://192.168.1.5:8000", "teleplay_bot")
val sampleAccount = Account(sampleServer, userId = 1, name = "Parent")

fun film(id: Int, name: String = "Film $id", startAt: Int = 0) =
    MediaFile(id, "$name.mkv", 2_400_000_000, FileType.Video, sampleAccount.userId, label = name, duration = 6e3, thumbnailUrl = "/t", startAt = startAt)

fun episode(number: Int, season: Int = 1) =
    film(100 * season + number, "Harbour · S$season E$number").copy(series = "Harbour", season = season, episode = number, duration = 2_700.0)

fun song(id: Int) = MediaFile(id, "Song $id.flac", 30_000_000, FileType.Audio, sampleAccount.userId, label = "Song $id", duration = 200.0)

fun photo(id: Int) = MediaFile(id, "Photo $id.jpg", 3_000_000, FileType.Image, sampleAccount.userId, label = "Photo $id", thumbnailUrl = "/t/$id")

val sampleSeries = Series("harbour", "Harbour", episodes = 8, watched = 1, cover = episode(1), next = episode(2))

val sampleHome = Content(
    files = listOf(film(9).copy(favorite = true)),
    continueWatching = listOf(film(1, startAt = 1_500), film(2, startAt = 4_000).copy(media = FilmFacts("4K", hdr = true, channels = 6))),
    nextUp = listOf(episode(2)),
    recent = (3..8).map { film(it) },
    folders = listOf(Folder(1, "Films", totalCount = 40), Folder(2, "Holidays", access = Access.View, ownerName = "Guest")),
)
