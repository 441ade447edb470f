package app.teleplay.core.store

import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.text.t
import kotlinx.serialization.Serializable

@Serializable
enum class SubtitleStyle {
    Outline,
    Box,
    Yellow,
    ;

    val title: String
        get() = when (this) {
            Outline -> t("White with outline")
            Box -> t("White on black")
            Yellow -> t("Yellow with outline")
        }
}

/** The settings of this device. */
@Serializable
data class Preferences(
    val subtitlePercent: Int = 100,
    val subtitleStyle: SubtitleStyle = SubtitleStyle.Outline,
    /** A stored false overrides [PlaybackSettings] on this device, until the user switches autoplay on. Nothing else sets it to false. */
    val playNextEpisode: Boolean = true,
    val matchFrameRate: Boolean = false,
    val passthrough: Boolean = true,
    val wifiOnly: Boolean = true,
    /** 0 = no limit. */
    val downloadLimitGb: Int = 0,
    /** Whether the app has the television's layout. With null it follows the device. */
    val television: Boolean? = null,
    /** Whether several people use this phone or tablet. */
    val shared: Boolean = false,
    /** Some devices show a black picture for Dolby Vision together with HDR10+. */
    val dolbyVision: Boolean = true,
    /** The greatest height of a film's picture, [ORIGINAL_QUALITY], or null for "Automatic". */
    val quality: Int? = null,
    val mobileQuality: Int? = null,
    val slowLine: SlowLine? = null,
)

const val ORIGINAL_QUALITY = 0

/** The bits a second of a line that was too slow for a film, with the server's address, the kind of network and the time. */
@Serializable
data class SlowLine(val origin: String, val mobile: Boolean, val rate: Long, val at: Long)
