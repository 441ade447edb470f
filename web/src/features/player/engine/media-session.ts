import { type MediaFile, titleOf } from '@/lib/media-file'
import type { Playback } from '../core/playback'
import { attend } from './attention'

// Lock screens, headphones and media keys control the player through the media session.

export type SessionHandlers = Partial<Record<MediaSessionAction, MediaSessionActionHandler | null>>

const session = () => ('mediaSession' in navigator ? navigator.mediaSession : undefined)

/** A media key shows, like any other key, that somebody is watching. */
function attended(handler: MediaSessionActionHandler): MediaSessionActionHandler {
  return (details) => {
    attend()
    handler(details)
  }
}

export function setHandlers(handlers: SessionHandlers): void {
  for (const [action, handler] of Object.entries(handlers))
    try {
      session()?.setActionHandler(action as MediaSessionAction, handler && attended(handler))
    } catch {
      // This browser does not know the action.
    }
}

export function showFile(file: MediaFile | undefined): void {
  const shown = session()
  if (shown === undefined) return
  shown.metadata = file
    ? new MediaMetadata({
        title: titleOf(file),
        artist: file.song?.artist ?? file.series ?? '',
        album: file.song?.album ?? '',
        artwork: file.thumbnail_url === null ? [] : [{ src: file.thumbnail_url }],
      })
    : null
}

export function showState(state: Playback | undefined): void {
  const shown = session()
  if (shown) shown.playbackState = state ? (state.playing ? 'playing' : 'paused') : 'none'
}
