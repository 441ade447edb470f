package app.teleplay.core.player

import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.MediaFile
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Step
import app.teleplay.core.state.step

/** The versions that can play, or none if the open file is the only one. */
internal val AppState.playableVersions: List<FileVersion>
    get() = playback?.versions.orEmpty().filter { !it.file.unplayable || isDownloaded(it.file.id) }
        .takeIf { all -> all.any { it.file.id != playback?.file?.id } }.orEmpty()

/** Returns the largest of the smaller versions that Telegram delivers in time, or else the smallest, or null. */
internal fun AppState.smallerVersion(playback: Playback): FileVersion? {
    val deliveredBytes = playback.telegramRate * (playback.durationMs / 1_000.0) / history.choiceFor(playback.file).speed
    fun fits(file: MediaFile) = file.fileSize <= deliveredBytes
    // Otherwise the slow line is the one to this device, whose rate is unknown.
    val waitsForTelegram = !playback.file.atHome && !fits(playback.file)
    val smaller = playableVersions.filter { it.smaller && playback.smaller == null }.sortedBy { it.file.fileSize }
    return smaller.lastOrNull { waitsForTelegram && fits(it.file) } ?: smaller.firstOrNull()
}

/** Changes to another version. A list continues and a pause stays, unless a failure has caused it. */
internal fun chooseVersion(state: AppState, playback: Playback, version: FileVersion): Step {
    val file = version.file
    if (file.id == playback.file.id) {
        val chosen = playback.copy(versionIsChosen = true)
        return if (playback.smaller == null) state.withPlayback(chosen).step() else playFrom(state, chosen, file, height = null)
    }
    val startMs = if (version.sameCut) playback.positionMs else file.startAt * 1_000L
    val playing = playback.playing || playback.recovery.stopped
    val skipping = if (version.sameCut) playback.skipping.run { Skipping(skippedIntro = skippedIntro, watchesCredits = watchesCredits) } else Skipping()
    return report(state)
        .then { openFile(it, file, startMs, playback.queue?.replace(playback.file, file)) }
        .then { it.copy(playback = it.playback?.copy(playing = playing, skipping = skipping, versionIsChosen = true)).step() }
}

/** A list decides which episode is next, but the server still knows its version and whether one is missing. */
internal fun Playback.withNext(found: MediaFile?): Playback {
    fun MediaFile.place() = work?.takeIf { it.episode != null }?.run { listOf(id, role, season, episode, lastEpisode, part) }
    return when {
        queue == null -> copy(next = found)
        next != null && found?.place() != null && found.place() == next.place() -> copy(next = found, queue = queue.replace(next, found))
        else -> this
    }
}
