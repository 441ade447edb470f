import { toast, toastError } from '@/components/ui/toast'
import { isBook, type MediaFile } from '@/lib/media-file'
import { readKept, writeKept } from '@/lib/preferences'
import { Store } from '@/lib/store'
import { playerTexts } from '@/lib/texts/player'
import { shownViewer } from '@/lib/viewer'
import { readPlace } from '../api/newer-place'
import { persist } from '../api/persist'
import { progressSaved, withUnsent } from '../api/save-progress'
import { filesWithIDs } from '../api/songs'
import { fromStored, LONGEST, type Queue, type StoredQueue, storedOf } from '../core/queue'

export interface Music {
  queue: Queue
  /** The second in its present song. */
  time: number
}

type Stored = StoredQueue & { time: number }

const readStored = (viewer: string) => readKept(viewer, 'queue') as Stored | null | undefined

/** What a person has put together, as a text. Playing does not change it. */
const contentsOf = ({ songs, repeat, rest }: StoredQueue) => JSON.stringify([songs, repeat, rest])

/** The browser stores the place in a song when it has moved by so many seconds. */
const STORE_AFTER = 2

/**
 * The viewer's music queue, which outlasts a film and the page. The tab that has changed it last has stored it.
 * The browser has only the ids, so the server decides again which songs the viewer sees.
 */
export class KeptQueue {
  music?: Music
  /** Where long audio files were left, by their ids. The queue has only the places from when it was made. */
  readonly places = new Map<number, number>()
  /** This page has restored the queue, or has one of its own. */
  private known = false
  /** The contents that this tab has stored or read last. */
  private contents?: string
  private reading = false
  /** The music that was last taken over from another tab. */
  readonly taken = new Store<Music | undefined>(undefined)

  /** Takes the queue as it is now; undefined = it has ended or was closed. */
  set(music: Music | undefined): void {
    const [before, viewer] = [this.music, shownViewer.get()]
    const moved = Math.abs((music?.time ?? 0) - (before?.time ?? 0))
    if (viewer === undefined || (music?.queue === before?.queue && moved < STORE_AFTER)) return
    this.music = music
    this.known = true
    const [stored, own] = [readStored(viewer), music && storedOf(music.queue)]
    const changed =
      music &&
      (music.queue.songs !== before?.queue.songs || music.queue.repeat !== before.queue.repeat)
    if (!changed && stored && contentsOf(stored) !== this.contents) return
    this.contents = own && contentsOf(own)
    // While this tab has stood still, another one may have played on in the song.
    const stood = before && moved === 0 && stored?.songs[stored.at] === own?.songs[own.at]
    writeKept(
      viewer,
      'queue',
      music && { ...own, time: stood && stored ? stored.time : music.time },
    )
  }

  /**
   * Takes over what another tab has stored, and passes it to `show`. `playing` returns the id of the song that this tab plays.
   * That song is never interrupted, so a queue without it is not taken.
   */
  async takeOver(playing: () => number | undefined, show: (music: Music) => void): Promise<void> {
    const viewer = shownViewer.get()
    const stored = viewer !== undefined && readStored(viewer)
    if (!stored || !this.known || this.reading) return
    const present = () => this.music?.queue.songs[this.music.queue.at]?.file.id
    const [id, contents] = [playing(), contentsOf(stored)]
    const same = contents === this.contents
    if (id ? same || !stored.songs.includes(id) : same && stored.songs[stored.at] === present())
      return
    this.reading = true
    const signal = AbortSignal.timeout(30_000)
    const music = await persist(() => read(stored, signal), signal).catch(() => undefined)
    this.reading = false
    const now = viewer === shownViewer.get() && readStored(viewer)
    if (!music || !now) return
    if (contentsOf(now) !== contents || playing() !== id) return this.takeOver(playing, show)
    const at = id ? placeOf(id, music.queue) : music.queue.at
    if (at < 0) return
    const stays = this.music && music.queue.songs[at]?.file.id === present() ? this.music : music
    this.music = { queue: { ...music.queue, at }, time: stays.time }
    this.contents = contents
    show(this.music)
    this.taken.set(this.music)
  }

  /** A list goes to a file. If that follows the kept songs, they are over. Any other queue waits during a film. */
  followList(file: MediaFile): void {
    if (file.file_type === 'audio') this.places.clear()
    else if (file === this.music?.queue.rest?.[0]) this.set(undefined)
  }

  /** The viewer has left. Their queue stays in the browser. */
  leave(): void {
    this.music = undefined
    this.places.clear()
    this.known = false
  }

  /** Reports whether the browser has a queue that this page has not restored yet. */
  isUnread(): boolean {
    const viewer = shownViewer.get()
    return !this.known && viewer !== undefined && Boolean(readKept(viewer, 'queue'))
  }

  /** Restores the queue now, and then makes a change that would otherwise replace it. */
  whenRead(change: () => void): void {
    const viewer = shownViewer.get()
    this.restore(AbortSignal.timeout(30_000)).then(() => {
      if (viewer === shownViewer.get()) change()
    }, toastError)
  }

  async restore(signal: AbortSignal): Promise<void> {
    const viewer = shownViewer.get()
    if (viewer === undefined || this.known) return
    const stored = readStored(viewer)
    const music = stored ? await read(stored, signal) : undefined
    if (viewer !== shownViewer.get() || this.music) return
    this.music = music
    this.contents = stored ? contentsOf(stored) : undefined
    this.known = true
  }
}

/** Returns the place of a song, or -1. Of one that is there twice, a coming place goes first. */
function placeOf(id: number, { songs, at }: Queue): number {
  const ids = songs.map(({ file }) => file.id)
  return ids.indexOf(id, ids.includes(id, at) ? at : 0)
}

/** Reports whether songs fit into a queue of a length. If not, it tells the viewer. */
export function hasRoom(length: number, songs: MediaFile[]): boolean {
  const fits = length + songs.length <= LONGEST
  if (!fits) toast({ text: playerTexts.queueFull(LONGEST), failure: true })
  return fits
}

async function read(stored: Stored, signal: AbortSignal) {
  await progressSaved()
  const files = await filesWithIDs([...stored.songs, ...(stored.rest ?? [])], signal)
  const queue = fromStored(stored, files.map(withUnsent))
  const file = queue.songs[queue.at]?.file
  if (file === undefined) return undefined
  // The server has the place in a book and in long audio, and another device may have moved it.
  const play = isBook(file) ? (await readPlace(file, signal)).play : undefined
  const at = queue.songs.findIndex((song) => song.file.id === play?.id)
  if (play && at >= 0) return { queue: { ...queue, at }, time: play.start_at }
  return { queue, time: file.start_at || (file.id === stored.songs[stored.at] ? stored.time : 0) }
}
