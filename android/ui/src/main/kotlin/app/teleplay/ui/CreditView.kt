package app.teleplay.ui

import androidx.compose.foundation.Image
import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.size
import androidx.compose.runtime.Composable
import androidx.compose.runtime.remember
import androidx.compose.ui.Modifier
import androidx.compose.ui.graphics.Brush
import androidx.compose.ui.graphics.Color
import androidx.compose.ui.graphics.vector.ImageVector
import androidx.compose.ui.graphics.vector.addPathNodes
import androidx.compose.ui.unit.dp
import app.teleplay.core.api.Logo
import app.teleplay.core.state.Credit

@Composable
internal fun CreditView(credit: Credit, modifier: Modifier = Modifier) = Column(modifier, Arrangement.spacedBy(4.dp)) {
    credit.logo?.let { LogoView(it) }
    Label(credit.text, size = LocalSizes.current.badge, color = Colors.soft)
}

@Composable
private fun LogoView(logo: Logo) {
    val height = 12.dp
    val width = height * (logo.width / logo.height)
    val image = remember(logo) {
        val stops = logo.colors.map { (place, color) -> place to Color(color) }.toTypedArray()
        ImageVector.Builder(defaultWidth = width, defaultHeight = height, viewportWidth = logo.width, viewportHeight = logo.height)
            .addPath(addPathNodes(logo.path), fill = Brush.horizontalGradient(*stops, endX = logo.width))
            .build()
    }
    Image(image, "The Movie Database", Modifier.size(width, height))
}
