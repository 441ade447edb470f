package app.teleplay.ui

import androidx.compose.runtime.Composable
import androidx.compose.runtime.CompositionLocalProvider
import androidx.compose.ui.platform.LocalLayoutDirection
import androidx.compose.ui.unit.LayoutDirection

internal val isMirrored: Boolean
    @Composable get() = LocalLayoutDirection.current == LayoutDirection.Rtl

/** Time and digits run from the left in every language. */
@Composable
internal fun LeftToRight(content: @Composable () -> Unit) = CompositionLocalProvider(LocalLayoutDirection provides LayoutDirection.Ltr, content)
