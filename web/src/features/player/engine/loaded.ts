import type { MediaFile } from '@/lib/media-file'
import type { Playback } from '../core/playback'
import { makeElement } from './elements'
import { Film } from './film'
import { playNative } from './native'
import { followNewerPlace } from './newer-place'
import type { Loaded, Player } from './player'

interface Options {
  /** The element of the file before. */
  kept?: HTMLMediaElement
  /** In a tab behind others, it starts when somebody sees it. */
  whenSeen?: boolean
  /** The version that Automatic plays in the file's place. */
  source?: MediaFile
}

/** Gives a file to an element. The player hears of it only while it is the present one. */
export function load(
  player: Player,
  file: MediaFile,
  start: Playback,
  { kept, whenSeen, source }: Options = {},
): Loaded {
  const video = file.file_type === 'video'
  const media = kept ?? makeElement(video ? 'video' : 'audio')
  media.setAttribute('aria-label', file.file_name)
  const { rest } = player.queue.get()
  const film = video ? new Film(file, media, player.film, rest, source) : undefined
  const onState = (state: Playback) => {
    if (player.current.get()?.engine === engine) player.onState(state, file, film)
  }
  const engine = playNative(media, source ?? file, { ...start, volume: media.volume }, onState, {
    whenSeen: whenSeen ? () => void followNewerPlace(player, player.current.get()) : undefined,
    film,
    resumes: !source && !file.at_home && start.time > 0 && start.time === file.start_at,
    standsFor: source && file.id,
  })
  return { file, media, engine, film, start: start.time }
}

/** Plays a song that was loaded ahead, with the volume and the speed of the one before it. */
export function startAfter(before: Loaded, song: Loaded): void {
  const { volume, muted, playbackRate } = before.media
  Object.assign(song.media, { volume, muted, playbackRate, defaultPlaybackRate: playbackRate })
  if (!song.engine.state.playing) song.engine.send({ type: 'toggle' })
}

/** Stops a file, and removes its element unless it is the one to keep. */
export function unload(loaded: Loaded | undefined, keep?: HTMLMediaElement): void {
  loaded?.film?.leave()
  loaded?.engine.leave()
  if (loaded === undefined || loaded.media === keep) return
  if (document.pictureInPictureElement === loaded.media) void document.exitPictureInPicture()
  loaded.media.remove()
}
