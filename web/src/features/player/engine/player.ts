import { toast } from '@/components/ui/toast'
import { chapterAt } from '@/lib/chapters'
import { isBook, type MediaFile, titleOf } from '@/lib/media-file'
import { running } from '@/lib/running'
import { onViewerLeave } from '@/lib/session'
import { Store } from '@/lib/store'
import { playerTexts } from '@/lib/texts/player'
import type { AudioTrack } from '@/lib/tracks'
import { readPlaybackSettings } from '../api/playback-settings'
import { playsIntoChapter } from '../core/chapters'
import { isLaterPart, isSameEpisode } from '../core/episodes'
import { landing } from '../core/keyframes'
import { type Playback, startOf } from '../core/playback'
import {
  following,
  NO_QUEUE,
  placeAfter,
  type Queue,
  queueOf,
  splitList,
  toggleShuffle,
  withSongs,
} from '../core/queue'
import { isClosing } from '../core/skips'
import { SleepTimer } from '../core/sleep-timer'
import { countEpisode } from './attention'
import { AudioChapters, fitSpeed, isResumable, isSameBook } from './audio'
import { hasAirPlay, unlockElements } from './elements'
import { type Film, NO_FILM } from './film'
import { hasRoom, KeptQueue } from './kept-queue'
import { load, startAfter, unload } from './loaded'
import { listenToMediaKeys } from './media-keys'
import { showFile, showState } from './media-session'
import type { Engine } from './native'
import { followNewerPlace } from './newer-place'

/** A file in its element. */
export interface Loaded {
  file: MediaFile
  media: HTMLMediaElement
  engine: Engine
  /** The second at which it has started. */
  start: number
  film?: Film
}

/** When a file starts. In a tab behind others, 'when-seen' waits until somebody sees it. */
export type Begin = 'now' | 'when-seen' | 'paused'

/** The next song is loaded so many seconds before it is needed. */
const LOAD_AHEAD = 30
/** The next song is started so many ms early, because a browser needs at least that long to make a sound. */
const START_EARLY = 50
/** "Previous" goes to the start of what has played for so many seconds. */
const RESTART_AFTER = 3
/** The next episode is prepared when this part of a film has played. */
const PREPARE_AT = 0.85

const runs = ({ playing, trouble }: Playback) => playing && trouble === undefined

/** Plays a film, a queue of songs or a list of both. It lives outside React, so that it continues when its screen is left. */
export class Player {
  readonly current = new Store<Loaded | undefined>(undefined)
  readonly state = new Store(startOf(null, 0))
  readonly film = new Store(NO_FILM)
  readonly queue = new Store(NO_QUEUE)
  readonly kept = new KeptQueue()
  readonly chapters = new AudioChapters([])
  readonly sleep = new SleepTimer(() => performance.now())
  /** The film continues in the mini player when its screen is left. */
  keepPlaying = false
  /** Called when the player has gone on to another file. */
  onAdvance?: (file: MediaFile) => void

  /** The next song, paused in an element of its own, so that it follows without a gap. */
  private ahead?: Loaded
  private startTimer?: ReturnType<typeof setTimeout>
  /** Songs in a row that could not be played. */
  private failures = 0

  /** Replaces the queue. Without `at`, the songs are shuffled. `start` is a second of the first one to play. */
  playSongs(songs: MediaFile[], at?: number, start?: number): void {
    if (isBook(songs[0])) this.kept.places.clear() // the book may have continued on another device
    const queue = queueOf(songs, at ?? Math.floor(Math.random() * songs.length))
    this.queue.set(at === undefined ? toggleShuffle(queue, Math.random) : queue)
    this.jumpTo(this.queue.get().at, start)
  }

  /** Plays films and songs one after the other. Songs that follow each other form the queue. */
  playList(files: MediaFile[], from: number): void {
    const file = files[from]
    if (file === undefined) return
    const { songs, at, rest } = splitList(files, from)
    this.kept.followList(file)
    this.queue.set({ ...queueOf(songs, at), rest })
    this.play(file, file.start_at)
    this.onAdvance?.(file)
  }

  /** Adds all songs. If they do not fit, it adds none, says so and returns false. */
  addSongs(songs: MediaFile[], where: 'next' | 'last'): boolean {
    const { music } = this.kept
    const loaded = this.queue.get().songs.length
    if (!hasRoom(loaded || (music?.queue.songs.length ?? 0), songs)) return false
    if (this.kept.isUnread()) this.kept.whenRead(() => this.addSongs(songs, where))
    else if (loaded > 0) {
      this.changeQueue((queue) => withSongs(queue, songs, where))
      if (this.isOver()) this.next()
    } else if (music) this.kept.set({ ...music, queue: withSongs(music.queue, songs, where) })
    else if (this.current.get()?.film)
      this.kept.set({ queue: queueOf(songs, 0), time: songs[0]?.start_at ?? 0 })
    else this.playSongs(songs, 0)
    return true
  }

  changeQueue(change: (queue: Queue) => Queue): void {
    this.queue.set(change(this.queue.get()))
    this.keepQueue()
  }

  /** Plays the song at a place of the queue. The present file of a book only continues. */
  jumpTo(at: number | undefined, start?: number): void {
    const queue = this.queue.get()
    const file = queue.songs[at ?? -1]?.file
    if (file === undefined || at === undefined) return
    this.queue.set({ ...queue, at })
    if (!isBook(file) || this.current.get()?.file.id !== file.id || this.isOver())
      this.play(file, start ?? this.placeIn(file))
    else {
      if (start !== undefined) this.seek(start)
      if (!this.state.get().playing) this.toggle()
    }
    this.onAdvance?.(file)
  }

  next(): void {
    const { next } = this.film.get()
    const chapter = this.chapterStart(1)
    const song = placeAfter(this.queue.get(), 1)
    if (chapter !== undefined) this.seek(chapter)
    else if (song !== undefined) this.jumpTo(song)
    else if (next) this.playEpisode(next)
    else this.playList(this.queue.get().rest ?? [], 0)
  }

  /** Changes to another episode. The present one counts as watched if its credits have begun. */
  playEpisode(file: MediaFile): void {
    const { time, duration } = this.state.get()
    if (isClosing(this.film.get().skips, time, duration))
      this.current.get()?.engine.send({ type: 'ended' })
    const { rest = [] } = this.queue.get()
    const place = rest.findIndex((one) => isSameEpisode(one, file))
    if (place >= 0) this.playList([file, ...rest.slice(place + 1)], 0)
    else {
      this.queue.set(NO_QUEUE)
      this.play(file, file.start_at)
      this.onAdvance?.(file)
    }
  }

  previous(): void {
    const before = placeAfter(this.queue.get(), -1)
    const [start = 0, earlier] = [this.chapterStart(0), this.chapterStart(-1)]
    if (this.state.get().time > start + RESTART_AFTER) this.seek(start)
    else if (earlier !== undefined || before === undefined) this.seek(earlier ?? 0)
    else this.jumpTo(before)
  }

  /** Returns where the chapter of an audio file begins that is `by` chapters away. */
  chapterStart(by: number): number | undefined {
    const chapters = this.chapters.get()
    return chapters[chapterAt(chapters, this.state.get().time) + by]?.start
  }

  toggle(): void {
    this.current.get()?.engine.send({ type: 'toggle' })
  }

  /** Pauses the film until it can play without stops. */
  hold(): void {
    this.current.get()?.engine.send({ type: 'hold' })
  }

  seek(to: number): void {
    const { duration } = this.state.get()
    this.current.get()?.engine.send({ type: 'seek', to: Math.max(0, Math.min(to, duration || to)) })
  }

  /** Seeks to a place that need not be exact. */
  seekNear(to: number): void {
    const film = this.current.get()?.film
    this.seek(film ? landing(film.keyframes, this.state.get(), to) : to)
  }

  skip(seconds: number): void {
    this.seekNear(this.state.get().time + seconds)
  }

  chooseAudio(track: AudioTrack): void {
    this.current.get()?.film?.chooseAudio(track)
  }

  /** Ends a film whose screen was left, unless it is to continue in a small window. */
  leaveScreen(): void {
    const { film, media } = this.current.get() ?? {}
    if (film && !this.keepPlaying && document.pictureInPictureElement !== media) this.stop()
  }

  /** Ends what plays, because the person has said so. After a film, the music queue returns. */
  close(): void {
    const film = this.current.get()?.film
    this.stop()
    if (film) return
    this.kept.set(undefined)
    this.kept.places.clear()
  }

  stop(): void {
    for (const loaded of [this.current.get(), this.ahead]) unload(loaded)
    clearTimeout(this.startTimer)
    this.ahead = undefined
    this.keepPlaying = false
    this.chapters.follow()
    this.sleep.set()
    this.current.set(undefined)
    this.queue.set(NO_QUEUE)
    this.film.set(NO_FILM)
    running.delete('player')
    showFile(undefined)
    showState(undefined)
  }

  isOver(): boolean {
    const { ended, trouble } = this.state.get()
    return ended || trouble !== undefined
  }

  /** The second at which a file of the queue starts. A book that plays on, or a file that repeats, leaves nothing out. */
  private placeIn(file: MediaFile, byItself = false): number {
    const now = this.current.get()?.file
    const restarts = byItself && (isSameBook(file, now) || now?.id === file.id)
    return restarts ? 0 : (this.kept.places.get(file.id) ?? file.start_at)
  }

  /** Plays a film, or the present song of the queue. */
  play(file: MediaFile, start: number, begin: Begin = 'now'): void {
    const [before, ahead] = [this.current.get(), this.ahead]
    const isLoaded =
      ahead?.file.id === file.id && ahead.start === start && !ahead.engine.state.trouble
    // The same element keeps its volume, its speed, its small window and the browser's permission to play.
    const kept = !isLoaded && before?.file.file_type === file.file_type ? before.media : undefined
    this.ahead = undefined
    clearTimeout(this.startTimer)
    if (isLoaded && before) startAfter(before, ahead)
    else unload(ahead)
    unload(before, kept)
    this.film.set(NO_FILM)
    const state = { ...startOf(file.duration, start), playing: begin !== 'paused' }
    const loaded = isLoaded
      ? ahead
      : load(this, file, state, { kept, whenSeen: begin === 'when-seen' })
    fitSpeed(loaded.media, file, before?.file)
    this.chapters.follow(file)
    if (loaded.film) this.sleep.set()
    this.state.set(loaded.engine.state)
    this.current.set(loaded)
    if (loaded.film && !isLaterPart(file)) countEpisode()
    if (state.playing) running.add('player')
    this.keepQueue()
    showFile(file)
    listenToMediaKeys(this, loaded)
    // A list, a queue or the episode before has read this file some time ago.
    const resumes = !isBook(file) && start === (this.kept.places.get(file.id) ?? file.start_at)
    if (begin === 'now' && (loaded.film || resumes)) void followNewerPlace(this, loaded)
  }

  /** Takes each new state of the present file's engine. */
  onState(state: Playback, file: MediaFile, film: Film | undefined): void {
    const before = this.state.get()
    this.state.set(state)
    showState(state)
    if (state.playing) running.add('player')
    if (runs(state) && !runs(before)) void followNewerPlace(this, this.current.get())
    if (film) {
      if (state.time > state.duration * PREPARE_AT && state.duration > 0) film.prepareNext()
      if (!state.ended && this.film.get().cancelled)
        this.film.set({ ...this.film.get(), cancelled: false })
      const intro = film.introToSkip(state)
      if (intro) queueMicrotask(() => this.skipIntro(film, intro.end))
      return
    }
    if (this.film.get().next && !this.isOver()) this.film.set(NO_FILM)
    if (state.time > 0) this.failures = 0
    this.keepQueue()
    this.planStart(state)
    if (isResumable(file, state.duration))
      this.kept.places.set(file.id, state.ended ? 0 : state.time)
    const ends = state.ended && !before.ended
    const chapterEnds = ends || playsIntoChapter(this.chapters.get(), before, state)
    const sleeps = this.sleep.isDue(state.playing, chapterEnds)
    // The engine first finishes its own step.
    if (ends || sleeps) queueMicrotask(() => this.finish(ends, sleeps))
    else if (state.playing && state.trouble && !before.trouble && !isBook(file))
      queueMicrotask(() => this.skipBrokenSong())
    else if (state.playing && state.step === 'here' && state.duration - state.time < LOAD_AHEAD)
      this.loadAhead()
  }

  private keepQueue(): void {
    const [queue, { time, ended }] = [this.queue.get(), this.state.get()]
    // While one song gives way to another, the queue is ahead of the state.
    const file = queue.songs[queue.at]?.file
    if (file === undefined || file.id !== this.current.get()?.file.id) return
    this.kept.set(ended && following(queue) === undefined ? undefined : { queue, time })
  }

  private skipIntro(film: Film, end: number): void {
    if (this.current.get()?.film !== film) return
    this.seek(end)
    this.current.get()?.engine.reporter.choose() // counts only if the film plays
    toast({ text: playerTexts.introSkipped })
  }

  /** Goes to the next song if one has ended, and pauses if the sleep timer is due. */
  private finish(ended: boolean, sleeps: boolean): void {
    const at = following(this.queue.get())
    const next = this.queue.get().songs[at ?? -1]
    if (ended && next) this.jumpTo(at, this.placeIn(next.file, true))
    else if (ended && !sleeps) this.continueList()
    if (sleeps && this.state.get().playing) this.toggle()
  }

  /** Continues a list after the last song of the queue. A film is offered like a next episode. */
  private continueList(): void {
    const { rest = [] } = this.queue.get()
    if (rest[0]?.file_type !== 'video') {
      this.playList(rest, 0)
      return
    }
    const offer = { ...NO_FILM, next: rest[0], listed: true }
    this.film.set(offer)
    void readPlaybackSettings(AbortSignal.timeout(30_000)).then((settings) => {
      if (this.film.get() === offer) this.film.set({ ...offer, settings })
    })
  }

  /** Starts the next song just before the present one ends. Takes that back after a pause or a seek. */
  private planStart({ playing, ended, step }: Playback): void {
    clearTimeout(this.startTimer)
    const [now, ahead, queue] = [this.current.get(), this.ahead, this.queue.get()]
    if (!now || !ahead || ended || now.media.ended) return
    const left = (1_000 * (now.media.duration - now.media.currentTime)) / now.media.playbackRate
    if (playing && step === 'here' && left < 1_000 && this.sleep.choice.get() !== 'chapter') {
      if (queue.songs[following(queue) ?? -1]?.file.id === ahead.file.id)
        this.startTimer = setTimeout(() => startAfter(now, ahead), left - START_EARLY)
    } else if (ahead.engine.state.playing) {
      unload(ahead)
      this.ahead = undefined
    }
  }

  private skipBrokenSong(): void {
    const queue = this.queue.get()
    const [song, next] = [queue.songs[queue.at], placeAfter(queue, 1)]
    const stops = next === undefined ? !queue.rest?.length : ++this.failures >= queue.songs.length
    if (song === undefined || stops) return
    toast({ text: playerTexts.skipped(titleOf(song.file)), failure: true })
    if (next === undefined) this.continueList()
    else this.jumpTo(next)
  }

  private loadAhead(): void {
    const queue = this.queue.get()
    const file = queue.songs[following(queue) ?? -1]?.file
    // Safari lets only the element play by itself that a person has started.
    if (file === undefined || this.ahead?.file.id === file.id || hasAirPlay()) return
    unload(this.ahead)
    const start = startOf(file.duration, this.placeIn(file, true))
    this.ahead = load(this, file, { ...start, playing: false })
  }
}

export const player = new Player()
onViewerLeave(() => {
  player.stop()
  player.kept.leave()
})
document.addEventListener('click', unlockElements, true)
