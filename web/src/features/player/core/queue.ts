import { isBook, type MediaFile } from '@/lib/media-file'

/** A song in the queue. The same song may be there twice. */
export interface Queued {
  file: MediaFile
}

export interface Queue {
  /** In the order in which they play. */
  songs: Queued[]
  /** The place of the song that plays. */
  at: number
  /** Given while the songs are shuffled: their order before. */
  unshuffled?: Queued[]
  repeat: 'off' | 'all' | 'one'
}

export const NO_QUEUE: Queue = { songs: [], at: 0, repeat: 'off' }

const LONGEST = 2_000

export function queueOf(files: MediaFile[], at: number, repeat: Queue['repeat']): Queue {
  return { songs: files.map((file) => ({ file })), at, repeat: isBook(files[at]) ? 'off' : repeat }
}

/** Returns the place of the song that is `by` songs away, or undefined if there is none. */
export function placeAfter({ songs, at, repeat }: Queue, by: number): number | undefined {
  const place = repeat === 'off' ? at + by : (at + by + songs.length) % songs.length
  return songs[place] && place
}

/** Returns the place of the song that plays when the present one has ended. */
export function following(queue: Queue): number | undefined {
  return placeAfter(queue, queue.repeat === 'one' ? 0 : 1)
}

/** Adds songs after the present one, or at the end. */
export function withSongs(queue: Queue, files: MediaFile[], where: 'next' | 'last'): Queue {
  const added = files.slice(0, Math.max(0, LONGEST - queue.songs.length)).map((file) => ({ file }))
  const present = queue.songs[queue.at]
  const add = (songs: Queued[]) => {
    const at = present && where === 'next' ? songs.indexOf(present) + 1 : songs.length
    return [...songs.slice(0, at), ...added, ...songs.slice(at)]
  }
  return {
    ...queue,
    songs: add(queue.songs),
    unshuffled: queue.unshuffled && add(queue.unshuffled),
  }
}

/** Removes a song other than the present one. */
export function withoutSong(queue: Queue, place: number): Queue {
  const remove = (songs: Queued[]) => songs.filter((song) => song !== queue.songs[place])
  const at = place < queue.at ? queue.at - 1 : queue.at
  return {
    ...queue,
    at,
    songs: remove(queue.songs),
    unshuffled: queue.unshuffled && remove(queue.unshuffled),
  }
}

/** Shuffles the songs, or restores their order. The present song plays on. */
export function toggleShuffle(queue: Queue, random: () => number): Queue {
  const { songs, unshuffled, repeat } = queue
  const present = songs[queue.at]
  if (present === undefined) return queue
  if (unshuffled) return { songs: unshuffled, at: unshuffled.indexOf(present), repeat }
  const others = songs
    .filter((song) => song !== present)
    .map((song) => ({ song, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
  return { songs: [present, ...others.map(({ song }) => song)], at: 0, unshuffled: songs, repeat }
}

export function nextRepeat(queue: Queue): Queue {
  return { ...queue, repeat: ({ off: 'all', all: 'one', one: 'off' } as const)[queue.repeat] }
}
