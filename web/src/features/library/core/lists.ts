import type { Schemas } from '@/lib/api.gen'
import { isPlayable } from '@/lib/media-file'
import { watchEntries } from './home-rows'
import { type Entry, type Item, workEntry } from './item'
import type { Work } from './work'

/** Each profile has the lists with these ids. */
export const WATCH_LATER = 1
export const FAVOURITES = 2

/** Names an entry of a list, by one of the two ids. */
export type Listed = { work_id: number; file_id?: never } | { file_id: number; work_id?: never }

/** Returns the entry that an item becomes in a list; undefined if it does not play. A film is the same entry on each screen. */
export function listedAs(item: Item): Listed | undefined {
  if (item.type === 'work') return item.artist ? undefined : { work_id: item.work.id }
  if (item.type === 'file') {
    const { id, work } = item.file
    if (!isPlayable(item.file)) return undefined
    return work?.kind === 'film' && work.role !== 'extra' ? { work_id: work.id } : { file_id: id }
  }
  const work = item.type === 'folder' ? item.film : item.series.cover.work
  return work ? { work_id: work.id } : undefined
}

export function seriesOrAlbumOf(item: Item): Work | undefined {
  return item.type === 'work' && item.work.kind !== 'film' && !item.artist ? item.work : undefined
}

export function listEntries(items: Schemas['ListItem'][]): Entry[] {
  return items.flatMap(({ work, file }) =>
    work ? workEntry(work) : watchEntries(file ? [file] : []),
  )
}
