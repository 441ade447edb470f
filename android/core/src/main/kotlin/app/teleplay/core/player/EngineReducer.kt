package app.teleplay.core.player

import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.NO_TRACK
import app.teleplay.core.api.Report
import app.teleplay.core.api.Skippable
import app.teleplay.core.api.after
import app.teleplay.core.api.shownLabel
import app.teleplay.core.download.DownloadState
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Focus
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.mapContent
import app.teleplay.core.state.step
import app.teleplay.core.store.TrackKind
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import kotlin.math.abs
import kotlin.time.Instant

private const val REPORT_INTERVAL_MS = 10_000

/** About two minutes. Music must not start by itself hours later. */
private const val RETRIES_IN_BACKGROUND = 16
private const val MAX_INTERRUPTIONS = 3
private const val NEAR_END = 0.85

/** The engine tells its last position only after the pause was reported. */
private const val SAME_PLACE_MS = 1_000

/** Handles what the engine and the server report about the open file. */
internal fun reduceResult(state: AppState, playback: Playback, event: PlayerEvent.Result): Step = when (event) {
    is PlayerEvent.Prepared -> if (playback.phase == Phase.Preparing) prepared(state, playback, event) else state.step()

    is PlayerEvent.SubtitleRead -> state.withPlayback(playback.withTimingOf(event.subtitle)).step()

    is PlayerEvent.ChaptersFound -> state.withPlayback(playback.copy(serverChapters = event.chapters).withSkips(event.skips)).step()

    is PlayerEvent.EpisodeTitleFound -> state.withPlayback(playback.copy(episodeTitle = event.title)).step()

    is PlayerEvent.FrameRateFound -> frameRateFound(state, playback, event.rate)

    is PlayerEvent.CachedFound -> state.withPlayback(playback.copy(cached = event.parts, telegramRate = event.telegramRate)).let(::followTelegramRate)

    is PlayerEvent.LineMeasured -> lineMeasured(state, playback, event.rate)

    is PlayerEvent.LineChecked -> lineChecked(state, playback, event.rate)

    is PlayerEvent.KeyframesFound -> state.withPlayback(playback.copy(keyframes = event.keyframes)).step()

    is PlayerEvent.PreviewFound -> state.withPlayback(playback.copy(preview = event.jpeg)).step()

    is PlayerEvent.Advanced -> if (playback.phase == Phase.Preparing) state.step() else advanced(state, playback, event.nextId)

    is PlayerEvent.NextFound -> state.withPlayback(playback.withNext(event.next)).step()

    is PlayerEvent.VersionsFound -> state.withPlayback(playback.copy(versions = event.versions)).step()

    is PlayerEvent.PlaceFound -> placeFound(state, playback, event.newer)

    is PlayerEvent.AlbumFound -> {
        val queue = playback.queue?.takeIf { it.songs.size == 1 && event.songs.any { song -> song.id == playback.file.id } }
        state.withPlayback(playback.copy(queue = queue?.copy(songs = event.songs, unshuffled = null) ?: playback.queue)).step()
    }

    is PlayerEvent.Status -> if (playback.phase == Phase.Preparing) state.step() else status(state, playback, event)

    is PlayerEvent.TracksFound -> if (playback.phase == Phase.Preparing) state.step() else tracksFound(state, playback, event.tracks)

    is PlayerEvent.Held -> {
        val waits = playback.phase == Phase.Buffering && playback.recovery.retryAt == null && !playback.recovery.stopped
        (if (waits) state.withPlayback(playback.copy(recovery = playback.recovery.held(event.floodWait))) else state).step()
    }

    is PlayerEvent.Failed -> {
        // While the next step is prepared, a failure belongs to the step before it.
        val hasSteps = playback.ladder.plan != null || playback.ladder.wantsPlan
        val loadsAgain = playback.released || playback.loadAt != null || (playback.phase == Phase.Preparing && hasSteps)
        if (loadsAgain) state.step() else fail(state, playback, event.failure)
    }
}

private fun Playback.withSkips(skips: List<Skippable>) = copy(skipping = skipping.copy(fromServer = skips))

/** Sound that is passed to a receiver cannot change its speed. */
internal fun AppState.passesSound(playback: Playback) =
    preferences.passthrough && !playback.recovery.decodesSound && history.choiceFor(playback.file).speed == 1f

private fun prepared(state: AppState, before: Playback, event: PlayerEvent.Prepared): Step {
    val refreshed = if (before.smaller == null) before.copy(file = event.file) else before.copy(smaller = event.file)
    val planned = event.planned
    val playback = state.withStoredDelays(refreshed.copy(subtitles = event.subtitles ?: before.subtitles), planned?.plan.takeIf { before.ladder.plan == null })
    val ladder = playback.ladder
    val choiceChanged = if (planned == null) ladder.outdated && ladder.plan != null else planned.wish != ladder.wish
    if (choiceChanged) return state.step(state.prepare(playback, reload = false))
    val plan = planned?.plan ?: return load(state, playback)
    val current = playback.copy(ladder = ladder.copy(plan = plan, outdated = false, busy = false)).withSkips(plan.skips)
    startLower(state, current)?.let { return it }
    val tracks = current.plannedTracks ?: return load(state, current)
    val unsent = state.history.tracksFor(playback.file).withoutSent()
    val ofEarlierApp = state.history.choiceFor(playback.file).withoutSent().only(TrackKind.entries - tracks.rememberedKinds)
    val chosen = current.copy(ladder = tracks.withRemembered(unsent.orElse(ofEarlierApp)))
    if (chosen.ladder.outdated) return state.withPlayback(chosen).step(state.prepare(chosen, reload = false))
    val subtitle = if (unsent.subtitlesOff) NO_TRACK else chosen.ladder.subtitle.takeIf { unsent.subtitle != null }
    val store = tracks.storeOnServer(chosen.ladder.audio.takeIf { unsent.audio != null }, subtitle)
    return load(state, chosen).then { Step(it, listOfNotNull(store) + it.unsentDelays(chosen)) }
}

internal fun load(state: AppState, before: Playback): Step {
    val (plan, version) = before.ladder.plan to before.ladder.version
    val playback = before.copy(
        durationMs = plan?.durationMs?.takeIf { it > 0 } ?: before.durationMs,
        frameRate = plan?.video?.frameRate?.let(::usualFrameRate) ?: before.frameRate,
    ).resumingAtKeyframe()
    if (state.hidesFilm) return release(state.withPlayback(playback))
    state.displayBackAt(playback)?.let { return state.withPlayback(playback.copy(loadAt = it)).step() }
    val speed = state.history.choiceFor(playback.file).speed
    val command = playback.run { Load(file, wantedSubtitles, positionMs, playing, speed, recovery.software, state.passesSound(playback), version, durationMs) }
    return state.withPlayback(playback.copy(phase = Phase.Buffering, loadAt = null, queuedId = null)).step(
        command.copy(dolbyVision = state.preferences.dolbyVision, source = playback.source),
        EngineCommand.DelaySubtitles(playback.subtitleDelayMs),
    )
}

private fun status(state: AppState, before: Playback, status: PlayerEvent.Status): Step {
    val ready = status.phase == Phase.Ready
    // Without an index, the engine also returns to the beginning for another track.
    val keptMs = if (!before.tracks.seekable && status.positionMs < before.positionMs) before.placeMs else before.keptPlaceMs
    val arrived = keptMs?.let { status.phase == Phase.Ended || (ready && (before.tracks.seekable || status.positionMs >= it)) } == true
    val moved = arrived || (before.playing && before.resumedMs == null && status.positionMs != before.positionMs)
    val playback = before.copy(
        phase = status.phase,
        positionMs = status.positionMs,
        durationMs = if (status.durationMs > 0) status.durationMs else before.durationMs,
        bufferedMs = status.bufferedMs,
        stalls = before.stallsAfter(status.phase, state.now),
        keptPlaceMs = keptMs.takeUnless { arrived },
        recovery = if (ready && !before.recovery.stopped && before.recovery.retryAt == null) before.recovery.reset() else before.recovery,
        reportedAt = before.reportedAt ?: state.now.takeIf { ready },
        movedAt = if (moved) state.now else before.movedAt ?: state.now.takeIf { ready },
    )
    val next = playback.following(1)
    val nearEnd = !playback.nearEnd && playback.durationMs > 0 && playback.positionMs > NEAR_END * playback.durationMs
    // The search for the next episode is repeated, because the first one may have failed, or a missing episode may have arrived.
    val prepareNext =
        next?.takeIf { it.missingBefore == null }?.let(ServerEffect::Warm) ?: ServerEffect.FindNext(playback.file).takeIf { playback.queue == null }
    val updated = state.withPlayback(playback.copy(nearEnd = playback.nearEnd || nearEnd)).step(prepareNext?.takeIf { nearEnd })
    if (status.phase == Phase.Ended) {
        return if (before.phase == Phase.Ended) updated else updated.then { report(it, ended = true) }.then { ended(it, next) }
    }
    val reportIsDue = arrived || (ready && playback.playing && state.now - (playback.reportedAt ?: 0) >= REPORT_INTERVAL_MS)
    return updated.then { if (reportIsDue) report(it) else it.step() }
        .then(::askForSkips)
        .then { if (ready) followSkips(it) else it.step() }
        .then { if (playback.isVideo) followCredits(it) else followSleepTimer(it, before.positionMs) }
}

private fun ended(state: AppState, next: MediaFile?): Step {
    val playback = state.playback ?: return state.step()
    val filmWouldBeUnseen = !playback.isVideo && next?.fileType == FileType.Video && (!state.visible || playback.sleepTimer != null)
    return when {
        next == null || filmWouldBeUnseen -> handle(state, PlayerEvent.Stop)
        !playback.isVideo -> openInPlayer(state, next, playback.startOf(next), playback.queue).then(::sleepBetweenFiles)
        else -> state.withPlayback(playback.atEndOfEpisode(state)).withPrompt().step()
    }
}

private fun tracksFound(state: AppState, playback: Playback, tracks: Tracks): Step {
    val beginsAtZero = !tracks.seekable && playback.tracks.seekable
    val found = (if (beginsAtZero) playback.keepingPlace() else playback).copy(tracks = tracks)
    val sound = tracks.audio.firstOrNull()?.takeIf { tracks.audio.none { it.supported } && !playback.recovery.silent }
    if (tracks.undecodablePicture != null) return fail(state, found, Failure.Decoder(tracks.undecodablePicture, hasSoftwareDecoder = false, isPicture = true))
    if (tracks.lacksPicture && playback.isVideo && state.ladderAfter(found, Failure.Unreadable) != null) return fail(state, found, Failure.Unreadable)
    val planned = found.plannedTracks
    val choice = state.history.run { tracksFor(playback.file).orElse(choiceFor(playback.file)) }
    // The engine would play another track instead, for example a commentary.
    val missing = (if (planned != null) planned.missingAudio else tracks.missingAudio(choice.audio))?.let { Failure.NoSound(it.format) }
    // A download that plays at all uses no mobile data.
    if ((missing != null || beginsAtZero) && playback.isVideo && state.downloadsAllowed && state.mayAskForFirstPlan(playback)) {
        return planAgain(state, found, found.ladder.copy(wantsPlan = true, unseekable = beginsAtZero))
    }
    if (missing != null && found.ladder.after(missing) != null) return fail(state, found, missing)
    if (sound != null) return fail(state, found, if (playback.isVideo) Failure.NoSound(sound.format) else Failure.Decoder(sound.format, false))
    val seeking = found.ladder.copy(unseekable = true)
    if (beginsAtZero && seeking.version != found.ladder.version) return planAgain(state, found, seeking)
    val undrawn = planned?.undrawnSubtitle
    if (undrawn != null && undrawn != found.ladder.undrawn) return planAgain(state, found, found.ladder.copy(undrawn = undrawn))
    val skipped = missing?.takeIf { tracks.audio.any { it.supported } }
        ?.let { t("This device cannot decode {format}, so another sound track plays.", "format" to it.format) }
    val flaw = skipped ?: found.ladder.step?.takeIf { it.flawed && !playback.recovery.silent }?.shownReason
    val streamed = t("The download does not play well on this device, so the server sends the film.")
        .takeIf { playback.isVideo && found.ladder.version != null && state.isDownloaded(playback.file.id) }
    val note = (flaw ?: streamed)?.takeIf { playback.tracks == Tracks() }?.let { sentences(it, found.ladder.advice) }
    val told = state.withPlayback(found).let {
        when {
            beginsAtZero && playback.positionMs > 0 -> it.tellUnseekable(found)
            note != null -> it.notify(note)
            else -> it
        }
    }
    if (planned != null) return Step(told, planned.commands())
    // The remembered choice is applied when tracks appear, and not again after the user's next choice.
    fun Track.select() = id?.takeUnless { selected }?.let(EngineCommand::SelectTrack)
    val audio = tracks.audio.matching(choice.audio)?.select()?.takeIf { playback.tracks.audio.size != tracks.audio.size }
    val subtitle = if (choice.subtitlesOff) EngineCommand.HideSubtitles else tracks.subtitles.matching(choice.subtitle)?.select()
    return told.step(audio, subtitle?.takeIf { playback.tracks.subtitles.size != tracks.subtitles.size })
}

internal fun AppState.isDownloaded(fileId: Int) = downloads.any { it.file.id == fileId && it.state == DownloadState.Done }

private fun AppState.mayAskForFirstPlan(playback: Playback) = online && !usesPlan(playback)

/** Returns the ladder on which the file may play after a failure, or null. */
private fun AppState.ladderAfter(playback: Playback, failure: Failure) =
    if (mayAskForFirstPlan(playback)) playback.ladder.afterFile(failure) else playback.ladder.after(failure)

/** Returns a way to play when the server's version does not arrive, or null. */
private fun withoutConverter(state: AppState, playback: Playback, failure: Failure): Step? {
    val ladder = playback.ladder
    val cheaper = ladder.copy(busy = true)
    // A film that has begun waits for its converter, so that its picture does not change.
    val busy = failure is Failure.Upstream && failure.converterBusy && playback.reportedAt == null
    val unavailable = failure == Failure.Network || failure is Failure.NoLeader || failure is Failure.NoConverter || failure is Failure.Refused
    val impossible = failure is Failure.NotConverted && ladder.after(failure) == null
    return when {
        ladder.version == null -> null
        unavailable && state.isDownloaded(playback.file.id) -> reload(state, playback.copy(ladder = Ladder(outdated = false, wantsPlan = true)))
        busy && cheaper.step != ladder.step -> reload(state, playback.copy(ladder = cheaper))
        (busy || impossible) && ladder.quality != null && !state.onMobileData -> planAgain(state, playback, ladder.copy(quality = null))
        else -> null
    }
}

private fun fail(state: AppState, playback: Playback, failure: Failure): Step {
    if (playback.recovery.stopped) return state.step()
    if (failure == Failure.Interrupted && playback.recovery.interruptions == MAX_INTERRUPTIONS) {
        val message = t("The server cannot convert the film beyond this point. The file may be damaged here.")
        return fail(state, playback.copy(recovery = playback.recovery.reset()), Failure.NotConverted(message))
    }
    val lacksConverter = failure is Failure.NoConverter || failure is Failure.NotConverted || (failure is Failure.Upstream && failure.converterBusy)
    if (lacksConverter) undoStep(state, playback, busy = failure is Failure.Upstream)?.let { return it }
    withoutConverter(state, playback, failure)?.let { return it }
    val mayPass = playback.recovery.mayPass(failure, playback.positionMs)
    // Sound that the receiver refuses twice is first decoded here. The new plan converts it if the device has no decoder.
    val decodesSoundNow = !mayPass && failure == Failure.SoundOutput && !playback.recovery.decodesSound
    val next = state.ladderAfter(playback, failure).takeUnless { mayPass || decodesSoundNow }
    if (next != null) return planAgain(next.step?.let { state.notify(noteFor(failure, it)) } ?: state, playback.copy(seek = null), next)
    val ladder = playback.ladder.run { if (failure == Failure.FileChanged) Ladder(quality = quality) else copy(outdated = outdated || decodesSoundNow) }
    val advice = ladder.plan?.shownAdvice
    val recovery = playback.recovery.run { if (mayPass) tryAgain(failure, state.now, playback.positionMs) else after(failure, state.now, advice) }
    if (recovery.stopped) undoStep(state, playback)?.let { return it }
    val givesUp = !state.visible && recovery.retries > RETRIES_IN_BACKGROUND
    val playing = playback.playing && !recovery.stopped && !givesUp
    val failed = state.withPlayback(playback.copy(recovery = recovery, ladder = ladder, seek = null, playing = playing))
    return when {
        !recovery.stopped -> tickPlayer(failed)
        state.stack.any { it.screen == PlayerScreen } -> failed.withPrompt().step(EngineCommand.SetPlaying(false))
        else -> failed.notify(t("{title} cannot be played.", "title" to playback.file.shownLabel)).step(EngineCommand.SetPlaying(false))
    }
}

/** Closes the dialogs on the player, and puts the focus on the first button of its question. */
private fun AppState.withPrompt(): AppState =
    if (fullScreen.screen == PlayerScreen) copy(stack = stack.dropLastWhile { it.screen is Dialog }).withFocus(Focus()) else this

/** A paused file is loaded again only when the user sees the app. */
internal val AppState.retryAt: Long? get() = playback?.takeIf { it.playing || visible }?.recovery?.retryAt

/** Does what was waiting for its time. */
internal fun tickPlayer(state: AppState): Step {
    val playback = state.playback ?: return state.step()
    return tickSeek(state, playback) ?: when {
        state.retryAt?.let { state.now >= it } == true -> reload(state, playback)
        playback.loadAt?.let { state.now >= it } == true -> displayIsBack(state, playback)
        playback.nextAt?.let { state.now >= it } == true -> endCountdown(state, playback)
        else -> state.step()
    }
}

/** Reports the position of the open file, unless it has not played yet, was only restored, or its pause or its end was reported. */
internal fun report(state: AppState, ended: Boolean = false): Step {
    val playback = state.playback?.takeIf { it.reportedAt != null && !it.restored && (ended || it.phase != Phase.Ended) } ?: return state.step()
    if (!ended && !playback.playing && playback.reportedMs?.let { abs(playback.placeMs - it) < SAME_PLACE_MS } == true) return state.step()
    val reported = state.withPlayback(playback.copy(reportedAt = state.now, reportedMs = playback.placeMs))
    val atMs = playback.movedAt.takeUnless { ended } ?: state.now
    return saveProgress(reported, playback.file, playback.placeMs, playback.durationMs, ended, atMs, otherVersion = playback.smaller != null)
}

/** The cards show the new position at once. The server's next answer corrects them by its own rules. */
internal fun saveProgress(
    state: AppState,
    file: MediaFile,
    positionMs: Long,
    durationMs: Long,
    ended: Boolean,
    atMs: Long = state.now,
    otherVersion: Boolean = false,
): Step {
    val at = Instant.fromEpochMilliseconds(atMs).toString()
    val report = Report(file.id, positionMs / 1_000.0, (durationMs / 1_000.0).takeIf { it > 0 }, true.takeIf { ended }, at, otherVersion = otherVersion)
    val changed = state.mapContent { _, content ->
        if (content.allFiles.none { it.id == file.id }) content else content.mapFiles { if (it.id == file.id) it.after(report) else it }
    }
    return changed.step(ServerEffect.SaveProgress(report))
}
