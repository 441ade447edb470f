package app.teleplay.core.state

import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.PlayerScreen

enum class Key { Left, Right, Up, Down, Ok, Back, Menu, Search, PlayPause, Play, Pause, Stop, Rewind, Forward, Next, Previous, Subtitles }

/** A held key has repeated. That counts as a press, except during a seek. */
data class KeyRepeated(val key: Key) : Event

private val seekDirections = mapOf(Key.Left to -1, Key.Rewind to -1, Key.Right to 1, Key.Forward to 1)

internal fun AppState.withoutRepeat(event: Event): Event {
    if (event !is KeyRepeated) return event
    val seeks = event.key == Key.Rewind || event.key == Key.Forward || top.focus.row == PlayerScreen.TIMELINE
    val continuesSeek = seeks && playback?.seek?.let { it.direction == seekDirections[event.key] } == true
    return if (continuesSeek) PlayerEvent.SeekKeyRepeated else AppEvent.Pressed(event.key)
}

/** Turns the events of a remote control into presses. A held arrow repeats 8 times a second at most, and a held OK is Menu. */
class KeyFilter {
    private var lastPressAt = 0L
    private var okDownAt: Long? = null

    fun eventFor(key: Key, isDown: Boolean, repeated: Boolean, timeMs: Long): Event? = when {
        isDown -> down(key, repeated, timeMs)?.let { if (repeated && it in repeating) KeyRepeated(it) else AppEvent.Pressed(it) }
        key in seekDirections -> PlayerEvent.SeekKeyReleased
        else -> up(key, timeMs)?.let(AppEvent::Pressed)
    }

    internal fun down(key: Key, repeated: Boolean, timeMs: Long): Key? = when {
        key == Key.Ok && !repeated -> {
            okDownAt = timeMs
            null
        }

        key == Key.Ok -> okDownAt?.takeIf { timeMs - it >= LONG_PRESS_MS }?.let {
            okDownAt = null
            Key.Menu
        }

        repeated && (key !in repeating || timeMs - lastPressAt < REPEAT_MS) -> null

        else -> key.also { lastPressAt = timeMs }
    }

    /** Some remote controls do not repeat OK, so the release can be a long press too. */
    internal fun up(key: Key, timeMs: Long): Key? {
        val downAt = okDownAt?.takeIf { key == Key.Ok } ?: return null
        okDownAt = null
        return if (timeMs - downAt >= LONG_PRESS_MS) Key.Menu else Key.Ok
    }
}

private val repeating = setOf(Key.Left, Key.Right, Key.Up, Key.Down, Key.Rewind, Key.Forward)
private const val REPEAT_MS = 125
private const val LONG_PRESS_MS = 500
