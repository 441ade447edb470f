import type { Schemas } from '@/lib/api.gen'
import { isPlayable } from '@/lib/media-file'
import { watchEntries } from './home-rows'
import { type Entry, type Item, workEntry, workOf } from './item'

/** Each profile has the lists with these ids. */
export const WATCH_LATER = 1
export const FAVOURITES = 2

/** Names an entry of a list, by one of the two ids. */
export type Listed = { work_id: number; file_id?: never } | { file_id: number; work_id?: never }

/** Returns the entry that an item becomes in a list; undefined if it does not play. A film is the same entry on each screen. */
export function listedAs(item: Item): Listed | undefined {
  const work = workOf(item)
  if (work) return { work_id: work.id }
  return item.type === 'file' && isPlayable(item.file) ? { file_id: item.file.id } : undefined
}

export function seriesOrAlbumOf(item: Item) {
  const work = workOf(item)
  return work?.kind === 'film' ? undefined : work
}

export function listEntries(items: Schemas['ListItem'][]): Entry[] {
  return items.flatMap(({ work, file }) =>
    work ? workEntry(work) : watchEntries(file ? [file] : []),
  )
}
