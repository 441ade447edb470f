import { toastError } from '@/components/ui/toast'
import { plays } from '@/lib/abilities'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { isUnavailable, type MediaFile } from '@/lib/media-file'
import { pause } from '@/lib/pause'
import { chooseTracks } from '@/lib/plan'
import { preferences } from '@/lib/preferences'
import { Store } from '@/lib/store'
import { type AudioTrack, audioTracksOf, chosenAudio, readTracks } from '@/lib/tracks'
import { persist } from '../api/persist'
import { type PlaybackSettings, readPlaybackSettings } from '../api/playback-settings'
import { Previews } from '../api/previews'
import { isEpisode, isSameEpisode } from '../core/episodes'
import { NO_KEYFRAMES } from '../core/keyframes'
import type { Playback } from '../core/playback'
import { newIntroAt, type Skip } from '../core/skips'
import type { Version } from '../core/versions'
import { Ladder, type LadderState } from './ladder'
import { Subtitles, type SubtitleState } from './subtitles'

/** What is known about a film besides its bytes, and what is chosen. */
export interface FilmState extends LadderState, SubtitleState {
  tracks?: Schemas['Tracks']
  audioTracks: AudioTrack[]
  audio?: AudioTrack
  /** Those that can play, with the file itself. */
  versions: Version[]
  next?: MediaFile
  /** A list decides what is next. */
  listed?: boolean
  /** The person has cancelled the countdown at the film's end. */
  cancelled?: boolean
  skips: Skip[]
  /** While they are unknown, the player does nothing by itself. */
  settings?: PlaybackSettings
}

export const NO_FILM: FilmState = {
  audioTracks: [],
  subtitles: [],
  delay: 0,
  skips: [],
  versions: [],
}

/** A film that waits for its plan and its tracks starts without them after so many ms. */
const TRACKS_WITHIN = 10_000

/** Returns the ms before the n-th new question for skips, from 0: 10 s for five minutes, then 30 s. */
const skipsPause = (asked: number) => (asked < 30 ? 10_000 : 30_000)

/** Reports whether it is worth loading a file before its plan is known. Waiting would delay direct play. */
function mayPlayDirectly(file: MediaFile): boolean {
  const { quality, slowLine } = preferences.get()
  const lowered = quality === undefined ? slowLine : quality !== 'original'
  if (lowered) return false
  const type = file.mime_type ?? ''
  return type.includes('matroska') ? plays('mkv') : /mp4|m4v|quicktime|webm/.test(type)
}

/** Loads the plan, the tracks, the subtitles and the next episode of a film. The film also plays without them. */
export class Film {
  /** Given: the film must wait for it, because the file is not expected to play as it is. */
  readonly ready?: Promise<unknown>
  /** Resolves when its plan and its versions have been asked for. */
  readonly known: Promise<unknown>
  /** The file with the bytes, the tracks and the subtitles. It is another one if Automatic has taken a smaller version. */
  readonly source: MediaFile
  readonly ladder: Ladder
  readonly previews: Previews
  readonly subtitles: Subtitles
  keyframes = NO_KEYFRAMES

  private readonly ended = new AbortController()
  private onBegin?: () => void
  private prepared = false
  /** The latest second at which the film has been since it was opened. */
  private furthest = 0

  constructor(
    private readonly file: MediaFile,
    media: HTMLMediaElement,
    readonly store: Store<FilmState>,
    /** Given while a list plays: its files after this one. */
    rest?: MediaFile[],
    /** Given when Automatic changes to another version. */
    changeTo?: MediaFile,
  ) {
    const { signal } = this.ended
    const source = (this.source = changeTo ?? file)
    store.set(NO_FILM)
    this.previews = new Previews(source.id, signal)
    this.ladder = new Ladder(source, signal, (state) => {
      this.changeWithAudio(state)
      this.subtitles.follow(state.plan)
    })
    this.subtitles = new Subtitles(source, media, this.ladder, signal, (state) =>
      this.change(state),
    )
    const tracks = persist(() => readTracks(source, signal), signal).then(
      (tracks) => {
        this.changeWithAudio({ tracks, skips: tracks.skips })
        if (isEpisode(file)) this.awaitSkips(media).catch(() => undefined)
      },
      () => undefined,
    )
    const chosen = this.ladder.planned.then((plan) => (plan?.probe === 'done' ? undefined : tracks))
    if (rest) this.change({ next: rest[0], listed: true })
    if (!rest || (rest[0] && isEpisode(file))) this.readNext(rest?.[0]).catch(() => undefined)
    this.known = Promise.allSettled([this.ladder.planned, file.work && this.readVersions()])
    const adapted = changeTo ? undefined : this.adapt().catch(() => undefined)
    void readPlaybackSettings(signal).then((settings) => this.change({ settings }))
    if (!mayPlayDirectly(source))
      this.ready = Promise.race([
        Promise.all([chosen, preferences.get().slowLine && adapted]),
        pause(TRACKS_WITHIN, signal),
      ]).catch(() => undefined)
  }

  /**
   * The number of the chosen audio track. A browser plays the first track that it can decode, so the server must
   * move this one to the front. It is undefined if no track is chosen, or if the browser plays that track already.
   */
  get audioNumber(): number | undefined {
    const { audioTracks, audio } = this.store.get()
    const usual = audioTracks.find((track) => track.decoded)
    return audio && audio !== usual ? audio.number : undefined
  }

  chooseAudio(audio: AudioTrack): void {
    chooseTracks(this.source, { audio: audio.number }).catch(toastError)
    if (this.store.get().plan) void this.ladder.wish({ audio: audio.number })
    else this.change({ audio })
  }

  /** Call it when the film begins to load. It resolves with the keyframes; without them, all seeks are exact. */
  async begin(): Promise<void> {
    this.onBegin?.()
    const input = { path: { id: this.source.id }, signal: this.ended.signal }
    this.keyframes = await call('GET /api/files/{id}/keyframes', input).catch(() => NO_KEYFRAMES)
  }

  /** Lets the node fetch the start of the next episode, once. */
  prepareNext(): void {
    const { next } = this.store.get()
    if (next === undefined || this.prepared) return
    this.prepared = true
    call('POST /api/files/{id}/prepare', { path: { id: next.id } }).catch(() => undefined)
  }

  /** Follows the film, and returns an intro that is to be skipped now. It returns each only once. */
  introToSkip({ time, playing, step }: Playback): Skip | undefined {
    const { skips, settings } = this.store.get()
    const wanted = settings?.skip_intros && playing && step === 'here'
    const intro = wanted ? newIntroAt(skips, time, this.furthest) : undefined
    this.furthest = Math.max(this.furthest, intro?.end ?? time)
    return intro
  }

  leave(): void {
    this.ended.abort()
  }

  private async adapt(): Promise<void> {
    await new Promise<void>((resolve) => (this.onBegin = resolve))
    await this.known
    if (!this.ended.signal.aborted) await (await import('./automatic')).adapt(this)
  }

  /** A list decides which episode is next, but the server still knows its version and whether one is missing. */
  private async readNext(listed?: MediaFile): Promise<void> {
    const input = { path: { id: this.file.id }, signal: this.ended.signal }
    const next = await persist(() => call('GET /api/files/{id}/next', input), input.signal)
    if (next && (!listed || isSameEpisode(next, listed))) this.change({ next })
  }

  private async readVersions(): Promise<void> {
    const input = { path: { id: this.file.id }, signal: this.ended.signal }
    const { versions } = await persist(
      () => call('GET /api/files/{id}/versions', input),
      input.signal,
    )
    this.change({
      versions: versions.filter(({ file }) => file.id === this.file.id || !isUnavailable(file)),
    })
  }

  /** Asks again while an episode plays without its intro or its credits. The server finds them as the bytes arrive. */
  private async awaitSkips(media: HTMLMediaElement): Promise<void> {
    const { signal } = this.ended
    const has = (kind: Skip['kind']) => this.store.get().skips.some((one) => one.kind === kind)
    let asked = 0
    while (!signal.aborted && !(has('intro') && has('credits'))) {
      await pause(skipsPause(asked), signal)
      if (media.paused) continue
      asked++
      const tracks = await readTracks(this.source, signal).catch(() => undefined)
      if (tracks) this.change({ skips: tracks.skips })
    }
  }

  /** Makes a change on which the audio tracks depend. */
  private changeWithAudio(change: Partial<FilmState>): void {
    const { plan, tracks } = { ...this.store.get(), ...change }
    const audioTracks = audioTracksOf(tracks, plan)
    this.change({ ...change, audioTracks, audio: chosenAudio(audioTracks, plan) })
  }

  private change(change: Partial<FilmState>): void {
    if (!this.ended.signal.aborted) this.store.set({ ...this.store.get(), ...change })
  }
}
