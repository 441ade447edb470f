package app.teleplay.core.state

import app.teleplay.core.api.Content
import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.applyTo
import app.teleplay.core.api.shownLabel
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.Choice
import app.teleplay.core.screen.FileMenu
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.PlaylistFileScreen
import app.teleplay.core.screen.formatTime
import app.teleplay.core.text.t

private const val MAX_ANSWERS = 40

internal fun reduceLibrary(state: AppState, event: LibraryEvent): Step = when (event) {
    is LibraryEvent.Answered -> {
        val answer = event.answer.copy(content = event.answer.content ?: state.content(event.query))
        val answers = state.answers - event.query + (event.query to answer)
        val needed = state.stack.flatMap(state::queriesOf).toSet()
        state.copy(answers = answers - (answers.keys - needed).toList().dropLast(MAX_ANSWERS).toSet()).step()
    }

    LibraryEvent.Refresh -> state.copy(version = state.version + 1).step()

    is LibraryEvent.Apply -> state.mapContent(event.change::applyTo).step(ServerEffect.Apply(event.change))

    is LibraryEvent.OpenFile -> openFile(state, event.file)
}

internal fun AppState.mapContent(change: (Query, Content) -> Content) =
    copy(answers = answers.mapValues { (query, answer) -> answer.copy(content = answer.content?.let { change(query, it) }) })

private fun openFile(state: AppState, file: MediaFile): Step = when {
    file.fileType == FileType.Image -> state.push(PhotoScreen(file)).step()
    file.isPlaylist -> state.push(PlaylistFileScreen(file)).step()
    !file.playable -> state.push(FileMenu(file)).step()
    file.startAt > 0 -> state.push(resumeQuestion(file)).step()
    else -> handle(state, PlayerEvent.Play(file, 0))
}

private fun resumeQuestion(file: MediaFile) = Choice(
    file.shownLabel,
    listOf(
        Item(t("Continue at {time}", "time" to formatTime(file.startAt * 1_000L)), PlayerEvent.Play(file, file.startAt * 1_000L), "continue", Icon.Play),
        Item(t("Start from the beginning"), PlayerEvent.Play(file, 0), "start-beginning", Icon.Previous),
    ),
)
