package app.teleplay.core.player

import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.NO_TRACK
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.SubtitlesDialog
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Key
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.isOpen
import app.teleplay.core.state.step
import app.teleplay.core.store.ORIGINAL_QUALITY
import app.teleplay.core.store.TrackChoice
import app.teleplay.core.text.t
import kotlin.random.Random

private const val CONTROLS_MS = 5_000

/** After this much of a song or chapter, Previous goes to its beginning. */
private const val RESTART_MS = 5_000

internal fun AppState.withPlayback(playback: Playback) = copy(playback = playback)

internal fun AppState.withControls() = copy(playback = playback?.copy(controlsUntil = now + CONTROLS_MS))

internal fun reducePlayer(state: AppState, event: PlayerEvent): Step = reduceEvent(state, event).then(::queueNextSong).then(::followDelay)

private fun reduceEvent(state: AppState, event: PlayerEvent): Step {
    if (event is PlayerEvent.DisplayChanged) return displayChanged(state, event)
    if (event is PlayerEvent.Play) return play(state, event)
    if (event is PlayerEvent.PlayAll) return playAll(state, event.files)
    if (event is PlayerEvent.PlayedElsewhere) {
        val closed = if (state.playback?.file?.id == event.file.id) state.closePlayer().copy(playback = null).step(EngineCommand.Stop) else state.step()
        return closed.then { saveProgress(it, event.file, event.positionMs, event.file.durationMs, ended = false) }
    }
    val playback = state.playback ?: return state.step()
    val queue = playback.queue
    return when (event) {
        is PlayerEvent.Result -> if (playback.isMeantBy(event)) reduceResult(state, playback, event) else state.step()

        PlayerEvent.Stop -> report(state).then { it.closePlayer().copy(playback = null).step(EngineCommand.Stop) }

        is PlayerEvent.SetPlaying -> setPlaying(state, playback, event.playing)

        is PlayerEvent.SeekTo -> seekTo(state, playback.copy(seek = null), event.ms)

        is PlayerEvent.SeekNear -> handle(state, PlayerEvent.SeekTo(playback.landingFor(event.ms)))

        is PlayerEvent.SeekBy -> handle(state.withControls(), PlayerEvent.SeekNear(playback.beforeEnd(playback.positionMs + event.ms)))

        is PlayerEvent.SeekStep -> moveTarget(state, playback, playback.seekAfterPress(event.direction, state.now))

        PlayerEvent.SeekKeyRepeated -> playback.seek?.let { moveTarget(state, playback, playback.seekAfterRepeat(it, state.now)) }

        PlayerEvent.SeekKeyReleased -> playback.seek?.takeIf { it.heldSteps > 0 }?.let { goToTarget(state, playback, it) }

        is PlayerEvent.Scrub -> moveTarget(state, playback, Seek(playback.positionMs, playback.beforeEnd(event.ms)))

        PlayerEvent.CommitSeek -> playback.seek?.let { finishSeek(state, playback, it) }

        PlayerEvent.CancelSeek -> playback.seek?.let { handle(state, PlayerEvent.SeekTo(it.originMs)) }

        is PlayerEvent.Skip -> skip(state, playback, event.by)

        PlayerEvent.WatchCredits -> state.withPlayback(playback.copy(nextAt = null, skipping = playback.skipping.copy(watchesCredits = true))).step()

        is PlayerEvent.SetSleepTimer -> state.withPlayback(playback.copy(sleepTimer = event.timer?.started(state.now))).step()

        is PlayerEvent.PlayFromQueue -> openInPlayer(state, event.song, playback.startOf(event.song), queue)

        is PlayerEvent.Enqueue -> {
            val changed = playback.copy(queue = queue?.insertAfter(playback.file, event.song))
            state.withPlayback(changed).notify(t("{title} plays next.", "title" to event.song.label)).step()
        }

        PlayerEvent.ToggleShuffle -> state.withPlayback(playback.copy(queue = queue?.toggleShuffle(playback.file, Random(state.now)))).step()

        PlayerEvent.ToggleRepeat -> state.withPlayback(playback.copy(queue = queue?.copy(repeats = !queue.repeats))).step()

        is PlayerEvent.ChooseAudio -> {
            val remembered = state.withTracks(playback) { it.withAudio(playback.audioTracks.nameOf(event.track)) }
            chooseAudio(remembered, playback, event.track).then { it.step(playback.plannedTracks?.storeOnServer(audio = event.track.number)) }
        }

        is PlayerEvent.ChooseSubtitle -> {
            val remembered = state.withTracks(playback) { it.withSubtitle(event.track?.let(playback.subtitleTracks::nameOf)) }
            chooseSubtitle(remembered, playback, event.track)
                .then { it.step(playback.plannedTracks?.storeOnServer(subtitle = event.track?.number ?: NO_TRACK)) }
        }

        is PlayerEvent.ChooseQuality -> chooseQuality(state, playback, event.height)

        is PlayerEvent.ChooseVersion -> chooseVersion(state, playback, event.version)

        is PlayerEvent.DelaySubtitles -> delaySubtitles(state, playback, event.byMs)

        is PlayerEvent.ChooseTiming -> chooseTiming(state, playback, event.original)

        is PlayerEvent.SetSpeed -> {
            val changed = state.copy(history = state.history.withChoice(playback.file) { it.copy(speed = event.speed) })
            val needsOtherOutput = state.isTv && changed.passesSound(playback) != state.passesSound(playback)
            if (needsOtherOutput) planAgain(changed, playback) else changed.step(EngineCommand.SetSpeed(event.speed))
        }

        is PlayerEvent.SetZoom -> state.withPlayback(playback.copy(zoom = event.zoom)).step()

        is PlayerEvent.ShowControls -> {
            val touched = state.copy(usesKeys = state.isTv)
            (if (event.shown) touched.withControls() else touched.withPlayback(playback.copy(controlsUntil = 0))).step()
        }

        is PlayerEvent.Lock -> state.withPlayback(playback.copy(locked = event.locked)).withControls().step()

        PlayerEvent.Retry -> planAgain(
            state,
            playback.copy(recovery = playback.recovery.reset(), playing = true, restored = false),
            playback.ladder.restarted(),
        ).then(::askForPlace)

        PlayerEvent.OpenElsewhere -> setPlaying(state, playback, false).then { it.step(ServerEffect.OpenElsewhere(playback.file, playback.placeMs)) }
    } ?: state.step()
}

private fun Playback.isMeantBy(result: PlayerEvent.Result) = result.fileId == source.id || (result.fileId == file.id && result !is PlayerEvent.SourceResult)

private fun skip(state: AppState, playback: Playback, by: Int): Step {
    val startMs = playback.followingChapter(0)?.startMs ?: 0
    val chapter = playback.followingChapter(by)
    val file = playback.following(by)
    return when {
        by < 0 && playback.positionMs - startMs > RESTART_MS -> handle(state, PlayerEvent.SeekTo(startMs))
        chapter != null -> handle(state, PlayerEvent.SeekTo(chapter.startMs))
        file?.fileType == FileType.Video && !playback.isVideo && !state.visible -> handle(state, PlayerEvent.Stop)
        file != null -> openInPlayer(state, file, if (file.isInBook) playback.startOf(file) else file.startAt * 1_000L, playback.queue)
        by < 0 -> handle(state, PlayerEvent.SeekTo(0))
        else -> state.step()
    }
}

internal fun pressMediaKey(state: AppState, key: Key): Step? {
    val playback = state.playback ?: return null
    val event = when (key) {
        Key.PlayPause -> PlayerEvent.SetPlaying(!playback.playing)
        Key.Play -> PlayerEvent.SetPlaying(true)
        Key.Pause -> PlayerEvent.SetPlaying(false)
        Key.Stop -> PlayerEvent.Stop
        Key.Rewind -> PlayerEvent.SeekStep(-1)
        Key.Forward -> PlayerEvent.SeekStep(1)
        Key.Next -> PlayerEvent.Skip(1)
        Key.Previous -> PlayerEvent.Skip(-1)
        Key.Subtitles -> AppEvent.Open(SubtitlesDialog).takeIf { state.top.screen == PlayerScreen }
        else -> null
    }
    return event?.let { handle(state, it) }
}

/** Closes the player's screen and the dialogs on it. */
private fun AppState.closePlayer() = copy(stack = stack.takeWhile { it.screen != PlayerScreen })

private fun AppState.withTracks(playback: Playback, change: (TrackChoice) -> TrackChoice) = copy(history = history.withTracks(playback.file, change))

private fun List<Track>.nameOf(track: Track) = nameAt(indexOf(track)) ?: track.name

private fun play(state: AppState, event: PlayerEvent.Play): Step {
    val (file, startMs, versionIsChosen) = event
    val queue = Queue(listOf(file)).takeIf { file.fileType == FileType.Audio }
    return openInPlayer(state.showPlayer(), file, startMs, queue)
        .then { it.copy(playback = it.playback?.copy(versionIsChosen = versionIsChosen)).step(queue?.let { ServerEffect.FindAlbum(file) }) }
}

private fun AppState.showPlayer() = copy(stack = closePlayer().stack.dropLastWhile { it.screen is Dialog }).push(PlayerScreen)

private fun playAll(state: AppState, files: List<MediaFile>): Step {
    if (!state.isOpen) return state.step() // the server has answered after the app began to ask who is watching
    val queue = Queue(files.filter { it.playable && (!it.unplayable || state.isDownloaded(it.id)) }.distinctBy { it.id })
    val first = queue.songs.firstOrNull() ?: return state.notify(t("This list has nothing to play.")).step()
    return openInPlayer(state.showPlayer(), first, first.startAt * 1_000L, queue)
}

/** In a queue, a video or another book continues where it was left. */
internal fun Playback.startOf(other: MediaFile): Long =
    if (other.fileType == FileType.Video || (other.isInBook && other.work?.id != file.work?.id)) other.startAt * 1_000L else 0

/** An episode that is left for another one in its credits counts as watched. */
private fun reportLeaving(state: AppState) = report(state, ended = state.playback?.run { reachedCredits && phase != Phase.Ended } == true)

/** Replaces the open file. The screens stay, so that music continues behind them. A video that follows such music brings the player back. */
internal fun openInPlayer(state: AppState, file: MediaFile, startMs: Long, queue: Queue?): Step = when {
    file.fileType != FileType.Video || state.stack.any { it.screen == PlayerScreen } -> replaceOpenFile(state, file, startMs, queue)
    state.isOpen -> replaceOpenFile(state.showPlayer(), file, startMs, queue)
    else -> handle(state, PlayerEvent.Stop)
}

private fun replaceOpenFile(state: AppState, file: MediaFile, startMs: Long, queue: Queue?): Step =
    reportLeaving(state).then { openFile(it, file, startMs, queue) }

/** The caller has reported the position of the file that was open. */
internal fun openFile(state: AppState, file: MediaFile, startMs: Long, queue: Queue?): Step {
    val isVideo = file.fileType == FileType.Video
    val height = state.chosenQuality
    val ladder = Ladder(quality = height?.takeIf { isVideo && it != ORIGINAL_QUALITY })
    val locked = state.playback?.locked == true && isVideo
    val timer = state.playback?.sleepTimer?.takeUnless { timer -> isVideo || timer.isOver(state.now) }
    val next = queue?.takeIf { isVideo }?.following(file, 1)
    val zoom = state.playback?.zoom ?: Zoom.Fit
    val playback = Playback(file, startMs, ladder = ladder, next = next, queue = queue, locked = locked, zoom = zoom, sleepTimer = timer)
        .copy(automatic = Automatic().takeIf { isVideo && height == null })
    val pausePrevious = EngineCommand.SetPlaying(false).takeIf { state.playback?.let { old -> old.phase != Phase.Ended } == true }
    val findNext = ServerEffect.FindNext(file).takeIf { queue == null || (file.isEpisode && next?.isEpisode == true) }
    val findTitle = file.work?.takeIf { file.isEpisode }?.let { work -> ServerEffect.FindEpisodeTitle(file.id, work.id) }
    val look = ServerEffect.BeginLook(file.id).takeIf { playback.isVideo && file.completed && startMs == 0L }
    val findVersions = ServerEffect.FindVersions(file.id).takeIf { isVideo && file.work != null }
    return state.withPlayback(playback).withControls().step(pausePrevious, state.prepare(playback, reload = false), findNext, findTitle, findVersions, look)
}

internal fun reload(state: AppState, playback: Playback): Step {
    val recovery = playback.recovery.copy(retryAt = null)
    val preparing = playback.copy(phase = Phase.Preparing, tracks = Tracks(), recovery = recovery, stalls = Stalls(), released = false, loadAt = null)
    return state.withPlayback(preparing).step(state.prepare(playback, reload = true))
}

/** Loads the file again at the same position, with a new plan. The engine waits meanwhile. */
internal fun planAgain(state: AppState, playback: Playback, ladder: Ladder = playback.ladder): Step =
    reload(state, playback.copy(ladder = ladder.copy(outdated = true))).then { it.step(EngineCommand.SetPlaying(false)) }

internal fun AppState.usesPlan(playback: Playback) = (playback.isVideo && !isDownloaded(playback.file.id)) || playback.ladder.run { plan != null || wantsPlan }

internal fun AppState.prepare(playback: Playback, reload: Boolean) =
    ServerEffect.Prepare(playback.source, reload, playback.ladder.wish.takeIf { usesPlan(playback) && playback.ladder.outdated }, passesSound(playback))

private val AppState.chosenQuality: Int? get() = if (onMobileData) preferences.mobileQuality else preferences.quality

/** The choice lasts for later films on the same kind of network. */
private fun chooseQuality(state: AppState, playback: Playback, height: Int?): Step {
    val remembered = state.copy(preferences = state.preferences.run { if (state.onMobileData) copy(mobileQuality = height) else copy(quality = height) })
    if (height == null && playback.automatic != null) return remembered.step()
    val chosen = playback.copy(automatic = Automatic().takeIf { height == null })
    val limit = height.takeIf { it != ORIGINAL_QUALITY }
    val playsAlready = limit == playback.ladder.quality && playback.smaller == null
    return if (playsAlready) remembered.withPlayback(chosen).step() else playFrom(remembered, chosen, playback.file, limit)
}

private fun chooseAudio(state: AppState, playback: Playback, track: Track): Step {
    val ladder = playback.ladder.copy(audio = track.number)
    return when {
        track.id != null || track.selected -> state.withPlayback(playback.copy(ladder = ladder)).step(track.id?.let(EngineCommand::SelectTrack))
        else -> planAgain(state, playback, ladder.restarted()) // a step may have failed only because of the other track
    }
}

private fun chooseSubtitle(state: AppState, playback: Playback, track: Track?): Step {
    if (playback.plannedTracks == null) return state.step(track?.id?.let(EngineCommand::SelectTrack) ?: EngineCommand.HideSubtitles)
    val number = track?.number ?: NO_TRACK
    val chosen = playback.copy(ladder = playback.ladder.copy(subtitle = number))
    val burnt = number.takeIf { track?.id == null && playback.ladder.isPicture(it) }
    return if (burnt != playback.ladder.burnt) planAgain(state, chosen) else Step(state.withPlayback(chosen), chosen.plannedTracks?.commands().orEmpty())
}

private fun setPlaying(state: AppState, playback: Playback, playing: Boolean): Step = when {
    playing && state.hidesFilm -> state.step()

    playing && playback.recovery.stopped -> handle(state, PlayerEvent.Retry)

    playing && playback.phase == Phase.Ended && playback.isVideo -> handle(state, PlayerEvent.Skip(1))

    playing && playback.phase == Phase.Ended -> openInPlayer(state, playback.file, 0, playback.queue)

    playing == playback.playing -> state.step()

    // The timer has run out during a pause.
    playback.sleepTimer?.isOver(state.now) == true -> setPlaying(state, playback.copy(sleepTimer = null), playing)

    else -> state.withPlayback(playback.copy(playing = playing, nextAt = null, restored = false)).withControls()
        .let { if (playing) askForPlace(it) else it.step() }
        .then { it.step(EngineCommand.SetPlaying(playing).takeIf { playback.phase != Phase.Preparing }) }
        .then { if (playing) it.step() else report(it) }
}
