import { isBook } from '@/lib/media-file'
import { setHandlers } from './media-session'
import type { Loaded, Player } from './player'

/** Lets a lock screen, headphones and media keys control what the player has loaded. */
export function listenToMediaKeys(player: Player, { engine, film, file }: Loaded): void {
  const want = (playing: boolean) => () => {
    if (engine.state.playing !== playing) player.toggle()
  }
  // A lock screen shows either the buttons that skip seconds or those that change the song.
  const skip: (by: number) => MediaSessionActionHandler | null = (by) =>
    film || isBook(file) ? ({ seekOffset }) => player.skip(by * (seekOffset ?? 10)) : null
  setHandlers({
    play: want(true),
    pause: want(false),
    stop: want(false),
    seekto: ({ seekTime }) => player.seekNear(seekTime ?? 0),
    seekbackward: skip(-1),
    seekforward: skip(1),
    nexttrack: () => player.next(),
    previoustrack: () => player.previous(),
  })
}
