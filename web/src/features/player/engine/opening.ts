import type { MediaFile } from '@/lib/media-file'
import { songsAround } from '../api/songs'
import { NO_QUEUE, queueOf } from '../core/queue'
import { followNewerPlace } from './newer-place'
import { type Begin, player } from './player'

// Only a person's choice changes the music queue. Back, Forward and a reload show it, and a film lets it wait.

/** Plays a file that a person has chosen. Without `startAt`, one that the player has already just continues. */
export function openFile(file: MediaFile, startAt?: number): void {
  const same = player.current.get()?.file.id === file.id
  if (same && startAt === undefined && !player.isOver()) {
    if (!player.state.get().playing) player.toggle()
    return
  }
  const valid = startAt !== undefined && startAt < (file.duration ?? Infinity)
  if (file.file_type === 'audio') chooseSong(file)
  else if (!same || !player.queue.get().rest) player.queue.set(NO_QUEUE)
  player.play(file, valid ? startAt : file.start_at, 'when-seen')
}

/** Handles an address that has opened its file before. That of a song stands for the queue, wherever it is now. */
export function showAgain(file: MediaFile): void {
  if (file.file_type === 'audio' && !loadedSong()) loadKeptQueue('when-seen')
  if (player.current.get()?.file.id === file.id) return
  const present = file.file_type === 'audio' && loadedSong()
  if (present) player.onAdvance?.(present)
  else openFile(file)
}

/** Gives the player the queue that has waited for the end of a film, or since the last page. */
export function loadKeptQueue(begin: Begin): void {
  const { music } = player.kept
  const file = music?.queue.songs[music.queue.at]?.file
  if (!music || !file) return
  player.queue.set(music.queue)
  player.play(file, music.time, begin)
  // A paused or hidden player asks when it starts.
  if (begin !== 'paused' && !document.hidden) void followNewerPlace(player, player.current.get())
}

/** Goes to a song in the queue. Any other one starts a new queue, with the songs around it. */
function chooseSong(file: MediaFile): void {
  const queue = player.kept.music?.queue ?? player.queue.get()
  const isIt = (one?: MediaFile) => one?.id === file.id
  const at = isIt(queue.songs[queue.at]?.file)
    ? queue.at
    : queue.songs.findIndex((song) => isIt(song.file))
  const chosen = at >= 0 ? { ...queue, at } : queueOf([file], 0)
  player.queue.set(chosen)
  if (at >= 0) return
  songsAround(file, AbortSignal.timeout(30_000)).then(
    (songs) => {
      if (songs.some(isIt) && player.queue.get().songs === chosen.songs)
        player.changeQueue(({ repeat }) => queueOf(songs, songs.findIndex(isIt), repeat))
    },
    () => undefined, // the song plays alone
  )
}

const loadedSong = () => (player.current.get()?.film ? undefined : player.current.get()?.file)

// The tabs of a browser share the queue.
addEventListener('storage', () => {
  const playing = () => (player.state.get().playing ? loadedSong()?.id : undefined)
  void player.kept.takeOver(playing, ({ queue }) => {
    const [before, file] = [loadedSong(), queue.songs[queue.at]?.file]
    if (!before || !file) return
    player.queue.set(queue)
    if (before.id === file.id) return
    loadKeptQueue('paused')
    player.onAdvance?.(file)
  })
})
