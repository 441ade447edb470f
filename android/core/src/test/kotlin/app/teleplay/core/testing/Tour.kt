package app.teleplay.core.testing

import app.teleplay.core.api.Content
import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.Quality
import app.teleplay.core.api.Query
import app.teleplay.core.api.TrackPurpose
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.Decoders
import app.teleplay.core.player.Planned
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Track
import app.teleplay.core.player.Tracks
import app.teleplay.core.screen.AboutScreen
import app.teleplay.core.screen.Information
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.Question
import app.teleplay.core.screen.ServerEvent
import app.teleplay.core.screen.ShowAbout
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Account
import app.teleplay.core.store.TrackName
import app.teleplay.core.text.Languages

/** Explores the app with the arrows, OK and Menu, in one language. It stands in for the server and the engine. */
class Tour(private val isTv: Boolean, private val languages: Languages, private val tag: String) {
    private val library = LargeLibrary()
    private val seen = HashSet<String>()
    private val tracks = Tracks(
        audio = listOf(Track("1", TrackName("en"), "AAC", selected = true), Track("2", TrackName(), "DTS 5.1", supported = false)),
        subtitles = listOf(Track("3", TrackName("fr", TrackName.FORCED), "", selected = true, purpose = TrackPurpose.Deaf)),
        chapters = listOf(Chapter(0, "Intro"), Chapter(80_000, null), Chapter(2_500_000, "Credits")),
    )
    private val plan = Plan(listOf(PlanStep("direct")), probe = "failed", qualities = listOf(Quality(720, 2_500_000)))

    /** Each page that has shown something new, as one state for each item that the arrows have reached. */
    val pages = ArrayList<List<AppState>>()

    fun driver(account: Account? = sampleAccount, content: (Query) -> Content? = ::answer) = Driver(isTv, listOfNotNull(account), languages, tag, content)

    private fun answer(query: Query): Content = when (query) {
        Query.Home -> library.answer(query).copy(
            continueWatching = listOfNotNull(seriesWork.play, bookWork.play, film(2, startAt = 1_500)),
            hasPhotos = true,
            nextUp = sampleHome.nextUp,
            recent = listOf(photo(3), film(4, startAt = 900), library.m3u),
            folders = sampleHome.folders,
        )

        Query.Details(bookWork.id) -> Content(works = listOf(bookWork))

        is Query.Children -> Content(folders = sampleHome.folders, series = listOf(sampleSeries))

        is Query.Files -> Content((1..30).map { film(it) })

        is Query.Photos -> Content((1..9).map(::photo))

        is Query.Search -> Content(listOf(film(1), song(2), photo(3)), total = 200, works = listOf(seriesWork))

        else -> library.answer(query).mapWorks { it.copy(people = it.people.take(5)) }
    }

    /** Visits the library, and the screens before it. */
    fun ofAllScreens() = apply {
        from(driver().send(AccountEvent.SettingsFound(PlaybackSettings()), AccountEvent.AppOffered("2.0")).wait(60_000))
        from(driver(sampleFamily.copy(profile = sampleChild)))
        from(driver().send(AccountEvent.ServerChecked(needsUpdate = true)))
        from(driver(account = null).send(ServerEvent.Found(sampleServer)))
    }

    fun from(driver: Driver) {
        val waiting = ArrayDeque(listOf(driver.state))
        while (waiting.isNotEmpty()) {
            val states = withArrows(driver, waiting.removeFirst()).also(pages::add)
            waiting += states.flatMap { listOf(press(driver, it, "Ok"), press(driver, it, "Menu")) }.filter { it.isTv == isTv && seen.addAll(featuresOf(it)) }
        }
    }

    private fun withArrows(driver: Driver, start: AppState): List<AppState> {
        val states = arrayListOf(start)
        val places = hashSetOf(start.top.focus.run { row to index })
        for (state in generateSequence(0) { it + 1 }.takeWhile { it < states.size }.map(states::get)) {
            states += listOf("Down", "Up", "Left", "Right").map { press(driver, state, it) }.filter {
                val (row, index) = it.top.focus
                it.top.id == start.top.id && index < visitedItems(checkNotNull(it.page.row(row))) && places.add(row to index)
            }
        }
        return states
    }

    private fun visitedItems(row: PageRow) = if (row.style in setOf(RowStyle.Grid, RowStyle.Strip, RowStyle.People, RowStyle.Places)) 3 else 12

    private fun featuresOf(state: AppState): List<String> {
        val screen = state.top.screen
        val items = state.page.rows.filter { it.style != RowStyle.Tabs }.flatMap { row -> row.items.take(visitedItems(row)).map { "${row.id} ${it.id}" } }
        val playing = state.playback?.file?.run { "$fileType $isInBook $isEpisode" }.takeIf { screen == PlayerScreen }
        val text = state.page.text.takeIf { screen is Question || screen is Information }
        return (items + text + playing + state.notice?.text).map { "${screen::class} ${it?.filter(Char::isLetter)}" }
    }

    private fun press(driver: Driver, state: AppState, key: String): AppState {
        driver.state = state
        driver.effects.clear()
        driver.press(key)
        if (ShowAbout in driver.effects) driver.open(AboutScreen(null, "1", Decoders(emptySet()), null, null))
        driver.effectsOf<ServerEffect.Prepare>().lastOrNull()?.let { (file, _, wish) ->
            driver.send(PlayerEvent.Prepared(file, emptyList(), wish?.let { Planned(it, plan) })).status(driver.playback.positionMs)
            driver.send(PlayerEvent.TracksFound(file.id, tracks))
            if (driver.playback.isVideo) driver.send(PlayerEvent.VersionsFound(file.id, listOf(FileVersion(file), FileVersion(film(8)))))
            driver.send(if (driver.playback.isVideo) PlayerEvent.NextFound(file.id, episode(3)) else PlayerEvent.AlbumFound(file.id, listOf(file, song(9))))
        }
        return driver.state
    }
}
