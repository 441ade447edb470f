import { isTransient, restOf } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'
import { pause, retryPause } from '@/lib/pause'
import { Store } from '@/lib/store'
import {
  type AudioTrack,
  audioTracksOf,
  choiceFor,
  choose,
  chosenAudio,
  findTrack,
  readSubtitles,
  readTracks,
  type Subtitle,
} from '@/lib/tracks'
import { showSubtitle } from './subtitle-track'

/** What is known about a film besides its bytes, and what is chosen. */
export interface FilmState {
  tracks?: Schemas['Tracks']
  audioTracks: AudioTrack[]
  audio?: AudioTrack
  subtitles: Subtitle[]
  subtitle?: Subtitle
  /** Subtitles appear so many seconds later than their file says. */
  delay: number
  next?: MediaFile
}

export const NO_FILM: FilmState = { audioTracks: [], subtitles: [], delay: 0 }

/** A film starts without its chosen audio track if the list of tracks takes longer, in ms. */
const TRACKS_WITHIN = 10_000

const MOST_TRIES = 20

/** Repeats a request while a node is away, for about two minutes. */
async function persist<T>(ask: () => Promise<T>, signal: AbortSignal): Promise<T> {
  for (let tries = 0; ; tries++) {
    try {
      return await ask()
    } catch (error) {
      if (signal.aborted || !isTransient(error) || tries === MOST_TRIES) throw error
      await pause(Math.max(retryPause(tries), restOf(error)), signal)
    }
  }
}

/** Loads the tracks, the subtitles and the next episode of a film. The film also plays without them. */
export class Film {
  /** Given: the film must wait for it, because another audio track than the first may be wanted. */
  readonly ready?: Promise<unknown>
  /** Resolves when the tracks are known, or cannot be read. */
  readonly tracks: Promise<unknown>

  private readonly ended = new AbortController()
  private shown?: AbortController
  private setDelay?: (seconds: number) => void
  private prepared = false

  constructor(
    private readonly file: MediaFile,
    private readonly media: HTMLMediaElement,
    private readonly store: Store<FilmState>,
  ) {
    const { signal } = this.ended
    store.set(NO_FILM)
    const tracks = persist(() => readTracks(file, signal), signal).then((tracks) => {
      const audioTracks = audioTracksOf(tracks)
      this.change({ tracks, audioTracks, audio: chosenAudio(file, audioTracks) })
    })
    this.tracks = Promise.allSettled([tracks])
    void Promise.allSettled([
      persist(() => readSubtitles(file, signal), signal).then((subtitles) => {
        this.change({ subtitles })
        this.show(findTrack(subtitles, choiceFor(file).subtitle))
      }),
      persist(
        () => call('GET /api/files/{id}/next', { path: { id: file.id }, signal }),
        signal,
      ).then((next) => this.change({ next: next ?? undefined })),
    ])
    if (choiceFor(file).audio)
      this.ready = Promise.race([this.tracks, pause(TRACKS_WITHIN, signal)]).catch(() => undefined)
  }

  /** The number of the audio track that the server must put first; undefined = the browser takes it anyway. */
  get audioNumber(): number | undefined {
    const { audioTracks, audio } = this.store.get()
    const usual = audioTracks.find((track) => track.playable)
    return audio && audio !== usual ? audioTracks.indexOf(audio) : undefined
  }

  /** The film must be loaded again afterwards. */
  chooseAudio(audio: AudioTrack): void {
    choose(this.file, 'audio', audio)
    this.change({ audio })
  }

  chooseSubtitle(subtitle: Subtitle | undefined): void {
    choose(this.file, 'subtitle', subtitle)
    this.show(subtitle)
  }

  delayBy(seconds: number): void {
    const delay = Math.round((this.store.get().delay + seconds) * 100) / 100
    this.change({ delay })
    this.setDelay?.(delay)
  }

  /** Lets the node fetch the start of the next episode, once. */
  prepareNext(): void {
    const { next } = this.store.get()
    if (next === undefined || this.prepared) return
    this.prepared = true
    call('POST /api/files/{id}/prepare', { path: { id: next.id } }).catch(() => undefined)
  }

  leave(): void {
    this.shown?.abort()
    this.ended.abort()
  }

  private show(subtitle: Subtitle | undefined): void {
    if (this.ended.signal.aborted) return
    this.shown?.abort()
    this.shown = new AbortController()
    this.setDelay = subtitle && showSubtitle(this.media, subtitle, this.shown.signal)
    this.change({ subtitle, delay: 0 })
  }

  private change(change: Partial<FilmState>): void {
    if (!this.ended.signal.aborted) this.store.set({ ...this.store.get(), ...change })
  }
}
