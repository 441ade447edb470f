import { toast } from '@/components/ui/toast'
import type { MediaFile } from '@/lib/media-file'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { PAGE_SIZE, readQueue } from '../../api/playlists'
import { addressOf } from '../../core/item'
import type { Tools } from '../tools/tools'

/** Plays files from a place on. A film opens the player's screen, and a song plays in its bar. */
export function playFiles(tools: Tools, files: MediaFile[], at = 0): void {
  const file = files[at]
  if (file === undefined) toast({ text: texts.nothingPlays })
  else tools.music.playList(files, at)
  if (file?.file_type === 'video') tools.go(addressOf({ type: 'file', file }))
}

/** Plays a list from one of its entries. Near its start, a song also gets the songs before it, for Previous and Repeat. */
export async function playFrom(tools: Tools, id: number, from: number, file?: MediaFile) {
  const all = file?.file_type === 'audio' && from < PAGE_SIZE ? await readQueue(id, {}) : []
  if (file && all[from]?.id === file.id) playFiles(tools, all, from)
  else playFiles(tools, await readQueue(id, { from }))
}

export function shuffled(files: MediaFile[]): MediaFile[] {
  return files
    .map((file) => ({ file, rank: Math.random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ file }) => file)
}
