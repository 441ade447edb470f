package app.teleplay.ui

import androidx.compose.ui.semantics.SemanticsProperties
import androidx.compose.ui.semantics.getOrNull
import androidx.compose.ui.unit.IntSize
import androidx.compose.ui.unit.dp
import app.teleplay.core.api.Content
import app.teleplay.core.api.Query
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.CardShape
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.filmWork
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.seriesWork
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class WindowSizesTest {
    private fun phone() = Driver(isTv = false) { query ->
        if (query == Query.Home) sampleHome.copy(works = (1..9).map { filmWork(it) }) else Content(works = listOf(seriesWork))
    }

    /** The texts that are seen whole without scrolling. */
    private fun seen(driver: Driver, width: Int, height: Int) = onScene(driver, window = IntSize(width, height)) { scene ->
        scene.nodes().filter { it.boundsInRoot.height >= it.size.height - 1 }.flatMap { it.config.getOrNull(SemanticsProperties.Text).orEmpty() }.map { "$it" }
    }

    @Test
    fun `a tablet shows a season beside its series`() = assertEquals(6, seen(phone().open(WorkScreen(seriesWork)), 1280, 800).count { "Tide" in it })

    @Test
    fun `a phone on its side shows the started films`() = assertTrue(seen(phone(), 800, 360).containsAll(listOf("Continue watching", "Film 1")))

    @Test
    fun `each row ends with a part of a card, and no card is wider than the margins allow`() {
        for (width in (320..1280).map { it.dp }) {
            val sizes = Sizes(isTv = false, width, 800.dp)
            for (card in CardShape.entries.map { sizes.widthInStrip(it, width) }) {
                val cut = (width - sizes.margin).value % (card + sizes.gap).value
                assertTrue(card <= width - sizes.margin * 2 && cut in 16f..card.value / 2, "a card of $card in $width")
            }
        }
    }
}
