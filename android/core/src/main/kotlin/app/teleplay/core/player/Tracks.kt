package app.teleplay.core.player

import app.teleplay.core.api.Skippable
import app.teleplay.core.api.TrackPurpose
import app.teleplay.core.store.TrackName

/** [id] is the engine's name for the track, or null if only the server can deliver it. [format] is for people, such as "DTS 5.1". */
data class Track(
    val id: String?,
    val name: TrackName,
    val format: String,
    val selected: Boolean = false,
    val supported: Boolean = true,
    /** The track's place in its menu, which is also its number in the plan. It is null without a plan. */
    val number: Int? = null,
    /** Whether the file marks it as its main track. */
    val isDefault: Boolean = false,
    val purpose: TrackPurpose? = null,
)

data class Chapter(val startMs: Long, val title: String?) {
    /** The [Skippable.kind] of this chapter, or null if it is part of the story. */
    val skipKind: String?
        get() = when (title?.lowercase()?.trim { !it.isLetter() }) {
            "intro", "opening", "op", "opening credits", "opening titles", "title sequence", "vorspann" -> Skippable.INTRO
            "recap", "previously", "previously on" -> Skippable.RECAP
            "credits", "end credits", "ending", "ed", "outro", "abspann" -> Skippable.CREDITS
            else -> null
        }
}

/** What the engine has found in a file. */
data class Tracks(
    val audio: List<Track> = emptyList(),
    val subtitles: List<Track> = emptyList(),
    val chapters: List<Chapter> = emptyList(),
    /** The format of the picture if the device has no decoder for it. */
    val undecodablePicture: String? = null,
    /** The engine leaves out a picture whose codec it does not expect in the container, and plays the sound alone. */
    val lacksPicture: Boolean = false,
    /** Without an index that the engine can read, it plays only from the beginning. */
    val seekable: Boolean = true,
) {
    /** Returns the file's main sound track if the device cannot play it, unless the user has [chosen] one that it can play. */
    internal fun missingAudio(chosen: TrackName?): Track? =
        (audio.find { it.isDefault } ?: audio.firstOrNull())?.takeIf { main -> !main.supported && audio.named(chosen).none { it.supported } }
}

/** Returns the name under which the track at [index] is remembered, or null if there is none. */
internal fun List<Track>.nameAt(index: Int): TrackName? =
    getOrNull(index)?.name?.let { name -> name.copy(place = take(index).count { it.name == name }.takeIf { named(name).size > 1 }) }

private fun List<Track>.named(name: TrackName?): List<Track> {
    val same = filter { it.name == name?.copy(place = null) }
    return name?.place?.let(same::getOrNull)?.let { listOf(it) } ?: same
}

/** Returns the track that the user has chosen earlier: the one with the same name, or else with the same language. */
internal fun List<Track>.matching(name: TrackName?): Track? =
    named(name).find { it.supported } ?: find { it.supported && name?.language != null && it.name.language == name.language }
