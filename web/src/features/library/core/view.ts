import { ROOT } from '@/config/paths'
import type { MediaFile } from '@/lib/media-file'
import type { FileQuery } from '@/lib/neighbours'
import { oneOf } from '@/lib/one-of'
import { choices, type Preferences } from '@/lib/preferences'

const orders = {
  new: { sort: 'created_at', order: 'desc' },
  old: { sort: 'created_at', order: 'asc' },
  taken: { sort: 'taken_at', order: 'desc' },
  name: { sort: 'name', order: 'asc' },
  size: { sort: 'size', order: 'desc' },
  length: { sort: 'duration', order: 'desc' },
  watched: { sort: 'watched_at', order: 'desc' },
} satisfies Record<string, FileQuery>

const MB = 1024 * 1024
const sizes = {
  small: { max_size: 100 * MB - 1 },
  medium: { min_size: 100 * MB, max_size: 1024 * MB },
  large: { min_size: 1024 * MB + 1 },
} satisfies Record<string, FileQuery>

export type Sort = keyof typeof orders

/** How a list is shown. All of it is in the address. */
export interface View {
  /** Only walls of posters are sorted by year or rating. */
  sort?: Sort | 'year' | 'rating'
  view?: Preferences['view']
  density?: Preferences['density']
  type?: MediaFile['file_type']
  watched?: 'yes' | 'no'
  size?: keyof typeof sizes
  favourite?: true
  /** Only files that play without Telegram. */
  home?: true
  /** The words of a search, and the folder that it is limited to. */
  q?: string
  in?: number
  season?: number
  /** The filters of a wall: a genre, and the first and the last year. */
  genre?: string
  from?: number
  to?: number
  /** What the music shows: a list, or the albums of one artist; "" = those that name none. */
  show?: 'albums' | 'artists'
  artist?: string
  /** The actor or director whose works are shown. */
  name?: string
}

/** The server takes no longer search. */
export const LONGEST_SEARCH = 256

/** Reads a view from an address that anybody may have typed. What is not valid is left out. */
export function parseView(search: Record<string, unknown>): View {
  const keysOf = <T extends object>(table: T) => Object.keys(table) as (keyof T)[]
  const whole = (n: unknown) =>
    typeof n === 'number' && Number.isInteger(n) && n >= 0 && n <= 0x7fffffff ? n : undefined
  const text = (value: unknown) =>
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? String(value).slice(0, LONGEST_SEARCH)
      : undefined
  return {
    sort: oneOf([...keysOf(orders), 'year', 'rating'] as const, search.sort),
    view: oneOf(choices.view, search.view),
    density: oneOf(choices.density, search.density),
    type: oneOf(['video', 'audio', 'image', 'document'] as const, search.type),
    watched: oneOf(['yes', 'no'] as const, search.watched),
    size: oneOf(keysOf(sizes), search.size),
    favourite: oneOf([true] as const, search.favourite),
    home: oneOf([true] as const, search.home),
    q: text(search.q),
    in: whole(search.in),
    season: whole(search.season),
    genre: text(search.genre),
    from: whole(search.from),
    to: whole(search.to),
    show: oneOf(['albums', 'artists'] as const, search.show),
    artist: text(search.artist),
    name: text(search.name),
  }
}

export const noFilters: View = {
  type: undefined,
  watched: undefined,
  size: undefined,
  favourite: undefined,
  home: undefined,
  in: undefined,
  genre: undefined,
  from: undefined,
  to: undefined,
}

export function isFiltered(view: View): boolean {
  return Object.keys(noFilters).some((name) => view[name as keyof View] !== undefined)
}

/** Returns the order of a list of files. */
export function sortOf({ sort }: View, usualSort: Sort): Sort {
  return sort === undefined || sort === 'year' || sort === 'rating' ? usualSort : sort
}

/** Returns the filters of a view as the server takes them, for files and for works. */
export function filtersOf(view: View) {
  return {
    ...(view.size && sizes[view.size]),
    file_type: view.type,
    watched: view.watched && (view.watched === 'yes' ? '1' : '0'),
    favorite: view.favourite && '1',
    at_home: view.home && '1',
  } satisfies FileQuery
}

/** Returns the order and the filters of a list of files as the server takes them. A grid shows titles, and a list the names of files. */
export function queryOf(view: View, usualSort: Sort, look?: View['view']): FileQuery {
  const sort = sortOf(view, usualSort)
  return {
    ...orders[sort],
    ...(sort === 'name' && look === 'grid' && { sort: 'title' }),
    ...filtersOf(view),
    hide_companions: '1',
  }
}

/** Reports whether the server lists only one of the versions and parts that share a heart. */
export const hasOneFilePerTitle = (query: FileQuery) =>
  query.favorite === '1' &&
  query.recursive === '1' &&
  query.folder_id === ROOT &&
  (query.search ?? query.min_size ?? query.max_size) === undefined

/** Reports whether a listed file still belongs to its list after a change. */
export function stillMatches(file: MediaFile, query: FileQuery): boolean {
  const fits = (flag: string | undefined, is: boolean) =>
    flag === undefined || (flag === '1') === is
  return (
    (query.recursive === '1' || (file.folder_id ?? ROOT) === query.folder_id) &&
    fits(query.favorite, file.favorite) &&
    fits(query.watched, file.completed)
  )
}
