import type { Loaded } from './player'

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
