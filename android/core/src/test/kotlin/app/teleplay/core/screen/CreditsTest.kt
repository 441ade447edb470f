package app.teleplay.core.screen

import app.teleplay.core.api.Http
import app.teleplay.core.api.Logo
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Server
import app.teleplay.core.api.Session
import app.teleplay.core.api.Tokens
import app.teleplay.core.api.Works
import app.teleplay.core.api.parseLogo
import app.teleplay.core.state.Credit
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.errorResponse
import app.teleplay.core.testing.test
import okio.ByteString.Companion.encodeUtf8
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import java.util.concurrent.atomic.AtomicInteger
import kotlin.random.Random

class CreditsTest {
    /** It has the structure of TMDB's logo, and another shape. */
    private val svg = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 77.5 10"><defs><style>.a{fill:url(#b);}</style>""" +
        """<linearGradient id="b" x2="77.5"><stop offset="0" stop-color="#102030"/><stop offset="0.5" stop-color="#ffeedd"/></linearGradient></defs>""" +
        """<g id="c"><path class="a" id="e" d="M0,0H77.5V10h-9.5Z"/></g></svg>"""
    private val logo = Logo(77.5f, 10f, "M0,0H77.5V10h-9.5Z", listOf(0f to 0xFF102030, 0.5f to 0xFFFFEEDD))
    private val notice = "This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise approved by TMDB."
    private val node = FakeNode(ByteArray(1))
    private val logoRequests = AtomicInteger()

    @AfterEach
    fun close() = node.close()

    private fun dataUrl(text: String) = "data:image/svg+xml;base64," + text.encodeUtf8().base64()

    /** The works 0 to 3 have their texts from TMDB, TVmaze, an NFO file and nowhere. */
    private fun works(lookups: () -> Pair<Int, String>): Works {
        val sources = listOf("""{"provider":"tmdb"}""", """{"provider":"tvmaze","url":"https://www.tvmaze.com/shows/7"}""", """{"provider":"nfo"}""", "null")
        node.respond = {
            val id = it.requestURI.path.substringAfter("/api/works/").toIntOrNull()
            if (id == null) lookups().also { logoRequests.incrementAndGet() } else 200 to """{"id":$id,"title":"Dune","source":${sources[id]}}"""
        }
        return Works(Session(Server(Http(), Nodes(listOf(node.origin))), "bot", Tokens("access", "refresh"), {}, {}))
    }

    @Test
    fun `the page of a work credits its provider, and the logo is read once`() = test {
        val works = works { 200 to """{"tmdb_logo_url":"${dataUrl(svg)}"}""" }
        val tvmaze = Credit("Source: TVmaze, www.tvmaze.com/shows/7. Licence: CC BY-SA.")
        assertEquals(listOf(tvmaze, null, null), (1..3).map { works.details(it).header().credit })
        assertEquals(0, logoRequests.get())
        assertEquals(List(2) { Credit(notice, logo) }, List(2) { works.details(0).header().credit })
        assertEquals(1, logoRequests.get())
    }

    @Test
    fun `without the logo the work opens with the notice, and a failed request is repeated`() = test {
        var answer = errorResponse(403, "forbidden")
        val works = works { answer }
        assertEquals(Credit(notice), works.details(0).header().credit)
        answer = 200 to """{"tmdb_logo_url":null}"""
        assertEquals(List(2) { Credit(notice) }, List(2) { works.details(0).header().credit })
        assertEquals(2, logoRequests.get())
    }

    @Test
    fun `a picture that the app cannot draw is no logo`() {
        val changes = listOf("77.5 10" to "77.5 0", "77.5 10" to "NaN 10", "<g " to "<path d=\"M0,0Z\"/><g ", "#102030" to "teal", "h-9.5" to "x")
        changes.forEach { (old, new) -> assertNull(parseLogo(dataUrl(svg.replace(old, new))), new) }
        assertNull(parseLogo("no data URL"))
        val random = Random(1)
        repeat(2_000) {
            val from = random.nextInt(svg.length)
            val damaged = parseLogo(dataUrl(svg.removeRange(from, minOf(svg.length, from + random.nextInt(20)))))
            assertTrue(damaged == null || (damaged.height >= 1 && damaged.colors.size > 1))
        }
    }
}
