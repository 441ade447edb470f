import { read } from '@/lib/http'
import { coverOf, type MediaFile, titleOf } from '@/lib/media-file'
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
  const cover = file && coverOf(file)
  shown.metadata = file
    ? new MediaMetadata({
        title: titleOf(file),
        artist: file.song?.artist ?? file.series ?? '',
        album: file.song?.album ?? (file.work?.kind === 'album' ? file.work.title : ''),
        artwork: cover ? [{ src: cover }] : [],
      })
    : null
  if (cover && shown.metadata && file.file_type === 'audio')
    embedCover(shown.metadata, cover).catch(() => undefined) // the path stays
}

/** Replaces the path of a cover by its bytes, because a lock screen may ask for it without the login. */
async function embedCover(metadata: MediaMetadata, path: string): Promise<void> {
  const picture = await (await read(path, AbortSignal.timeout(30_000))).blob()
  const reader = new FileReader()
  reader.onload = () => {
    metadata.artwork = [{ src: reader.result as string, type: picture.type }]
  }
  reader.readAsDataURL(picture)
}

export function showState(state: Playback | undefined): void {
  const shown = session()
  if (shown) shown.playbackState = state ? (state.playing ? 'playing' : 'paused') : 'none'
}
