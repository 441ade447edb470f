import type { MediaFile } from '@/lib/media-file'
import { readTab, writeTab } from '@/lib/preferences'
import { player } from './player'

// A film counts as watched some minutes before its end, and the server then starts it at its beginning.
// So the tab remembers where a reload has interrupted it.

addEventListener('pagehide', () => {
  const [loaded, { time, ended }] = [player.current.get(), player.state.get()]
  writeTab('film', loaded?.film && !ended ? { id: loaded.file.id, time } : null)
})

/** In seconds. The last report is made a moment after the tab has stored its place. */
const NEAR = 2

/** Returns a file with the place at which a reload has interrupted it, once, unless the server has another one. */
export function afterReload(file: MediaFile): MediaFile {
  const left = readTab('film') as { id: number; time: number } | null | undefined
  writeTab('film', null)
  const same = left?.id === file.id && Math.abs(left.time - (file.last_pos ?? 0)) < NEAR
  return same && file.completed ? { ...file, start_at: Math.floor(left.time) } : file
}
