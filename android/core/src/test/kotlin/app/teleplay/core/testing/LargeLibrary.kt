package app.teleplay.core.testing

import app.teleplay.core.api.Content
import app.teleplay.core.api.FAVOURITES
import app.teleplay.core.api.ListEntry
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.MediaList
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Person
import app.teleplay.core.api.Query
import app.teleplay.core.api.Section
import app.teleplay.core.api.WATCH_LATER
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkKind
import app.teleplay.core.store.Account

const val LATIN = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/** A server with 3,000 films, people and lists. 400 titles begin with [crowded], and the other letters of [alphabet] share the rest. */
class LargeLibrary(alphabet: String = LATIN, crowded: Char = 'M') {
    private val others = alphabet.filter { it != crowded }.ifEmpty { alphabet }
    private val letters = (List(400) { crowded } + List(2_600) { others[it % others.length] }).sorted()
    val films = letters.mapIndexed { index, letter -> filmWork(index + 1_001, "$letter Story ${index + 1}").copy(audienceRating = 7.7) }

    /** The server divides a section into up to 64 parts of at least 16 works. */
    val sections = letters.distinct().map { letter ->
        val offset = letters.indexOf(letter)
        val count = letters.count { it == letter }
        val length = (count / 16).coerceIn(1, 64)
        val parts = (0..length).map { offset + it * count / length }.zipWithNext { from, to -> Section(films[from].title, from, to - from) }
        Section("$letter", offset, count, parts.filter { length > 1 })
    }
    val collection = MediaList(-1, "Harbour Stories", 3)
    val playlist = MediaList(3, "Sunday", 4, listOf("/1", "/2", "/3"))
    val m3u = MediaFile(90, "Road trip.M3U", 200)
    private val lists = listOf(MediaList(WATCH_LATER, "Watch later", 3, listOf("/4", "/5")), MediaList(FAVOURITES, "Favourites"), playlist)
    private val firstFilms = films.take(3).map { ListEntry(it.title, it) }
    private val mixed = listOf(films[0], seriesWork, albumWork).map { ListEntry(it.title, it) } + ListEntry("Song 1", file = song(1))
    private val people = listOf(Person("Sample Director", "director"), Person("Sample Director", role = "The guest"), Person(" "), Person("<b>Markup</b>")) +
        (1..500).map { Person("Sample Actor $it", role = "A passenger with a very long description".take(if (it == 2) 99 else 11)) }

    /** The pages of walls that were asked for. */
    val pages = ArrayList<Int>()

    fun answer(query: Query): Content = when (query) {
        Query.Home -> Content(works = films.take(9) + seriesWork + albumWork, watchLater = firstFilms, entries = mixed.slice(1..2))
        is Query.Wall -> if (query.filter.person != null) Content(total = 5, works = films.take(5)) else wall(query.page)
        is Query.Details -> Content(works = (films + seriesWork + albumWork).filter { it.id == query.work }.map(::details))
        is Query.Genres -> Content(genres = listOf("Drama"))
        is Query.Similar -> Content(works = films.slice(1..9))
        is Query.AllLists -> Content(lists = lists)
        is Query.Entries -> Content(lists = (lists + collection).filter { it.id == query.list }, entries = if (query.list == playlist.id) mixed else firstFilms)
        is Query.PlaylistFile -> Content(entries = listOf(1, null, 2, 1).map { ListEntry("Lost song", file = it?.let(::song)) })
        is Query.Files -> Content(listOfNotNull(films[0].play, m3u))
        Query.NfoMarks -> Content(total = 12)
        else -> Content()
    }

    private fun wall(page: Int): Content {
        pages += page
        val works = films.drop(page * PAGE_SIZE).take(PAGE_SIZE)
        return if (page == 0) Content(total = films.size, works = works, sections = sections) else Content(works = works)
    }

    private fun details(work: Work) = work.takeIf { it.kind != WorkKind.Film } ?: work.copy(
        plot = "Six passengers board the last ferry of the night. At the other shore, the captain counts seven.",
        tagline = "Count again.",
        people = people,
        collection = collection,
        files = listOfNotNull(work.play),
    )

    fun driver(isTv: Boolean = true, account: Account = sampleAccount) = Driver(isTv, listOf(account), library = ::answer)
}
