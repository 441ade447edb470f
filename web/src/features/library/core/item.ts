import { folderPath, paths, ROOT } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { type Folder, isPlayable, isPlaylistFile, type MediaFile } from '@/lib/media-file'
import { wordsOf } from '@/lib/words'
import { ENDINGS } from './endings.gen'
import { artistAddress, artistOf, titleOfWork, titleWithYear, type Work, workAddress } from './work'

export type Series = Schemas['Series'] & { favorite?: boolean }

/** The row of Home that offers a file: Continue watching or Next up. */
export type Offer = 'started' | 'next'

/** What a card stands for. */
export type Item =
  /** With `whole`, the list has one card for all versions and parts of a film or an episode. */
  | { type: 'file'; file: MediaFile; offer?: Offer; whole?: boolean }
  /** With `film`, the card looks like that film and opens its page. */
  | { type: 'folder'; folder: Folder; film?: Work }
  | { type: 'series'; series: Series }
  /** With `artist`, the card stands for the artist of this album, and opens all their albums. */
  | { type: 'work'; work: Work; artist?: true }

/** An item with the title that its card shows. */
export interface Entry {
  key: string
  item: Item
  title: string
  /** Given: the card is for watching. It shows this text, and of the facts only the length. */
  plot?: string
}

export const fileKey = (id: number) => `file:${id}`

export function fileEntry(file: MediaFile, title = file.label): Entry {
  return { key: fileKey(file.id), item: { type: 'file', file }, title }
}

export function folderEntry(folder: Folder): Entry {
  return { key: `folder:${folder.id}`, item: { type: 'folder', folder }, title: folder.name }
}

/** Returns the card of a folder in a grid. A folder that is named after its only film is that film, also with a corrected title. */
export function folderOrFilmEntry(folder: Folder, film?: Work): Entry {
  const entry = folderEntry(folder)
  if (film?.kind !== 'film' || !isNamedAfter(folder, film)) return entry
  const isRight = isNamedAfter(folder, { ...film, play: null })
  const title = isRight ? folder.name : titleWithYear(film)
  return { ...entry, title, item: { type: 'folder', folder, film } }
}

/** Only whole words count, because "Uploads" is not the folder of the film "Up". */
export function isNamedAfter({ name }: { name: string }, work: Work): boolean {
  const words = wordsOf(name)
  const titles = [work.title, work.play?.title ?? '', work.play?.series ?? ''].map(wordsOf)
  return titles.some((title) => title.length > 0 && title.every((word) => words.includes(word)))
}

export function seriesEntry(series: Series): Entry {
  return { key: `series:${series.key}`, item: { type: 'series', series }, title: series.name }
}

export function workEntry(work: Work): Entry {
  return { key: `work:${work.id}`, item: { type: 'work', work }, title: titleOfWork(work) }
}

export function artistEntry(album: Work): Entry {
  const item = { type: 'work', work: album, artist: true } as const
  return { key: `artist:${album.artist ?? ''}`, item, title: artistOf(album) }
}

/** Returns the work that a card stands for. An episode, a song or an extra stands only for itself. */
export function workOf(item: Item): Pick<Work, 'id' | 'kind' | 'favorite'> | undefined {
  if (item.type === 'work') return item.artist ? undefined : item.work
  if (item.type === 'folder') return item.film
  if (item.type === 'series')
    return { id: item.series.work_id, kind: 'series', favorite: item.series.favorite }
  const { work } = item.file
  return work?.kind === 'film' && /version|part/.test(work.role) ? work : undefined
}

/** Returns the file itself, or the file of a work that Play starts. */
export function firstFileOf(item: Item): MediaFile | undefined {
  if (item.type === 'file') return item.file
  if (item.type === 'series') return item.series.next ?? item.series.cover
  if (item.type === 'folder') return item.film?.play ?? undefined
  return item.artist ? undefined : (item.work.play ?? undefined)
}

/** Returns the file itself, or the file of a film that Play starts. */
export function fileOf(item: Item): MediaFile | undefined {
  return item.type === 'file' || workOf(item)?.kind === 'film' ? firstFileOf(item) : undefined
}

export const plays = (item: Item) =>
  item.type === 'file' ? isPlayable(item.file) : workOf(item) !== undefined

/** Returns the whole name, as it is stored. */
export function nameOf(item: Item): string {
  if (item.type === 'file') return item.file.file_name
  if (item.type === 'work') return (item.artist ? artistOf : titleOfWork)(item.work)
  return item.type === 'folder' ? item.folder.name : item.series.name
}

/** Returns the address of the screen that shows the item. */
export function addressOf(item: Item): string {
  if (item.type === 'file') {
    const path = isPlaylistFile(item.file) ? paths.playlistFile : paths.watch
    return path.replace('$fileId', String(item.file.id))
  }
  if (item.type === 'folder') return item.film ? workAddress(item.film) : folderPath(item.folder.id)
  if (item.type === 'work') return (item.artist ? artistAddress : workAddress)(item.work)
  return workAddress({ id: item.series.work_id, kind: 'series' })
}

/** Returns the folder that has the item; undefined for a series or a work, which may be in several. */
export function parentOf(item: Item): number | undefined {
  if (item.type === 'series' || item.type === 'work') return undefined
  return (item.type === 'file' ? item.file.folder_id : item.folder.parent_id) ?? ROOT
}

export function isOwn(item: Item, me: number): boolean {
  return item.type === 'folder' ? item.folder.access === 'owner' : firstFileOf(item)?.user_id === me
}

/** Reports whether this is a folder that somebody has shared with the person. */
export function isReceived(item: Item): boolean {
  return item.type === 'folder' && item.folder.access !== 'owner' && item.folder.shared
}

/** A file's new name: without an ending it keeps the old one, by which other programs know its format. */
export function keepEnding(old: string, name: string): string {
  const endingOf = (text: string) => /.\.(?=.{1,5}$)(\d*[a-z][a-z\d]*)$/i.exec(text)?.[1]
  const ending = endingOf(old)
  if (ending === undefined || endingOf(name)?.toLowerCase() === ending.toLowerCase()) return name
  // "Mr.Robot" and "Vol.II" end in words, not in endings.
  return ENDINGS.test(name) ? name : `${name}.${ending}`
}
