package app.teleplay.core.api

import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.find
import app.teleplay.core.testing.test
import kotlinx.coroutines.flow.produceIn
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class ListsOnNodesTest {
    @Test
    fun `a real node has people, collections and lists`() = test {
        Demo(library = "../../cmd/teleplay/internal/demo/sample").use { demo ->
            val library = Library(demo.logIn())
            val changes = library.changes().produceIn(this)
            fun isComplete(works: List<Work>) = works.size >= 11 && works.count { it.minAge != null } >= 9 && works.sumOf { it.episodes } == 4
            while (!isComplete(library.load(Query.Home).works)) changes.receive()
            val works = library.load(Query.Home).works
            val film = library.load(Query.Details(works.single { it.title == "Night Tram" }.id)).works.single()
            checkFacts(library, film)
            checkPlaylist(library, film, works.single { it.kind == WorkKind.Series })

            demo.sendFile("Mix.m3u", "Films/Colony (2020)/Colony (2020).mp4\r\nLost.mp3\r\n".encodeToByteArray())
            val m3u = library.find("Mix.m3u").id
            assertEquals(listOf("Colony (2020).mp4", null), library.load(Query.PlaylistFile(m3u)).entries.map { it.file?.fileName })
            library.change(ListChange.Create("Mix", fromFile = m3u))
            assertEquals(1, library.load(Query.AllLists()).lists.single { it.name == "Mix" }.count)
            library.change(Change.TakeOverNfoMarks)
            assertEquals(0, library.load(Query.NfoMarks).total)
            assertTrue(library.load(Query.LookupOffer).offersLookups)
            changes.cancel()
        }
    }

    private suspend fun checkFacts(library: Library, film: Work) {
        assertEquals("Count again." to 7.7, film.tagline to film.audienceRating)
        assertEquals(listOf(Person("Sample Director B", "director"), Person("Sample Actor A", role = "The driver")), film.people.take(2))
        for (query in listOf(Query.Wall(WorkFilter(null, WorkOrder.Year, person = "Sample Director B"), 0), Query.Search("thriller", Filter.All))) {
            assertTrue(library.load(query).works.run { any { it.id == film.id } && size < 9 }, "$query")
        }
        val collection = checkNotNull(film.collection).id
        assertTrue(library.load(Query.Similar(film.id)).works.first().id in library.load(Query.Entries(collection)).entries.map { it.work?.id })
        checkKeep(library, collection)
        for (order in WorkOrder.entries) {
            assertEquals(9 to 9, library.load(Query.Wall(WorkFilter(WorkKind.Film, order), 0)).run { total to sections.sumOf { it.count } })
        }
    }

    private suspend fun checkKeep(library: Library, list: Int) {
        library.change(Change.KeepAtHome(KeepTarget(listId = list)))
        assertTrue(library.load(Query.Keeps).keeps.any { it.isOf(KeepTarget(listId = list)) })
    }

    private suspend fun checkPlaylist(library: Library, film: Work, series: Work) {
        val show = Listed(workId = series.id)
        library.change(ListChange.Create("Rain", Listed(workId = film.id)))
        val id = library.load(Query.AllLists(Listed(workId = film.id))).lists.single { it.name == "Rain" && it.contains }.id
        listOf(id, WATCH_LATER, FAVOURITES).forEach { library.change(ListChange.Include(it, show, true)) }
        assertTrue(library.load(Query.Home).run { entries.any { it.listed == show } && watchLater.any { it.listed == show } })
        library.change(ListChange.Move(id, show, 0))
        assertEquals(listOf(film.play?.id), library.queue(id, from = 1, shuffle = false).map { it.id })
        assertEquals(5, library.queue(id, from = 0, shuffle = true).size)
        checkKeep(library, id)
        listOf(ListChange.Include(id, show, false), ListChange.Rename(id, "Sun")).forEach { library.change(it) }
        assertEquals(listOf(MediaList(id, "Sun", 1)), library.load(Query.Entries(id)).lists)
        library.change(ListChange.Delete(id))
        assertEquals(Problem.Kind.Gone, assertThrows<Problem> { library.load(Query.Entries(id)) }.kind)
    }
}
