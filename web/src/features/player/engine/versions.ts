import type { Version } from '../core/versions'
import { remembered } from './ladder'
import { openFile } from './opening'
import { player } from './player'

/** Changes to another version of the film that plays. A list goes on, and a pause stays. */
export function playVersion({ file, same_cut }: Version): void {
  const { time, playing, holding, ended, trouble } = player.state.get()
  const { rest } = player.queue.get()
  const start_at = same_cut && !ended ? time : file.start_at
  remembered.version = file.id
  if (rest) player.playList([{ ...file, start_at }, ...rest], 0)
  else {
    openFile(file, start_at)
    player.onAdvance?.(file)
  }
  if (!playing && !holding && !ended && !trouble) player.toggle()
}
