import { hlsPlayer } from '@/lib/abilities'
import { unreachable } from '@/lib/api-error'
import { serverNow } from '@/lib/clock'
import { read } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'
import { nodes } from '@/lib/nodes'
import { pause } from '@/lib/pause'
import type { Plan } from '@/lib/plan'
import { search } from '@/lib/request'
import { shownViewer } from '@/lib/viewer'
import { reportActivity } from '../api/activity'
import { Converted } from '../api/converted'
import { probeFile } from '../api/probe-file'
import { saveProgress } from '../api/save-progress'
import { SupplyWatch } from '../api/supply'
import { keepTicket } from '../api/ticket'
import { ActivityReporter } from '../core/activity'
import { resumePoint } from '../core/keyframes'
import { causeOfChange, offsetOf } from '../core/ladder'
import { type Act, DECODE, type Playback, type PlaybackEvent, step } from '../core/playback'
import { Reporter } from '../core/reporter'
import type { Verdict } from '../core/verdict'
import { hasAirPlay } from './elements'
import type { Film } from './film'
import { Judge } from './judge'
import { readingOf } from './reading'
import { Seeker } from './seeker'
import { SongFallback } from './song'

export interface Engine {
  /** As it is now; a screen may be one drawing behind. */
  readonly state: Playback
  /** How often it has changed to another node. */
  readonly moves: number
  /** The node that converts the film, if it has said so. */
  readonly converter: string | undefined
  /** The requests of hls.js, if that feeds the element. */
  readonly segments: Converted | undefined
  readonly reporter: Reporter
  send: (event: PlaybackEvent) => void
  /** Ends it and empties the element, which would go on reading if it were only forgotten. */
  leave: () => void
}

/** In ms: a film resumes at its exact place if the node does not name the keyframes within this time. */
const KEYFRAMES_WITHIN = 300

/** A converted version, or else the file with one of its audio tracks first. */
interface Source {
  version: string | null
  audio: number | undefined
}

interface Options {
  /** Given: in a tab behind others, it starts when somebody sees it, and then calls this. */
  whenSeen?: () => void
  film?: Film
  /** Given: the film starts at its saved place, and may begin a little earlier. */
  resumes?: boolean
  /** Given: the file plays in the place of that one, whose progress it is. */
  standsFor?: number
}

/**
 * Plays a file in the browser's own media element: tells the machine what the
 * element says, does what the machine decides, shows each new state and reports the place.
 */
export function playNative(
  media: HTMLMediaElement,
  file: Pick<MediaFile, 'id' | 'stream_url' | 'file_size' | 'mime_type'> & { completed?: boolean },
  start: Playback,
  show: (state: Playback) => void,
  { whenSeen, film, resumes, standsFor }: Options,
): Engine {
  const left = new AbortController()
  const { signal } = left
  let state = start
  let question: AbortController | undefined
  let clock: ReturnType<typeof setInterval> | undefined
  let judge = new Judge(media)
  /** The node that the element reads from. */
  let node = nodes.here
  let moves = 0
  /** What the element has got. */
  let loaded: Source | undefined
  /** Ends hls.js, if that feeds the element. */
  let library: AbortController | undefined
  /** The plan that the step was chosen by. */
  let plan: Plan | undefined
  const converted = new Converted(file.id, (failure) =>
    failure === undefined ? send({ type: 'bytes' }) : passFailure(),
  )
  const song = film ? undefined : new SongFallback(file, signal)
  const filePath = () =>
    file.stream_url + search({ ticket: converted.ticket, audio: film?.audioNumber })
  const wanted = (): Source => {
    const version = film?.store.get().step?.version ?? song?.version ?? null
    return { version, audio: version === null ? film?.audioNumber : undefined }
  }

  const viewer = shownViewer.get()
  const reporter = new Reporter(
    (place) =>
      saveProgress(
        standsFor ?? file.id,
        { ...place, other_version: standsFor ? true : undefined },
        viewer,
      ),
    serverNow,
  )
  const activity = new ActivityReporter(film !== undefined, async (now) => {
    const event = await reportActivity(file.id, converted.ticket, now)
    if (event && !signal.aborted) send(event)
  })
  const supplyWatch = new SupplyWatch(file.id, signal, (supply) => send({ type: 'supply', supply }))
  const seeker = new Seeker(media)
  const look = () => {
    if (media.readyState > 0 && seeker.aim === undefined)
      send({ type: 'reading', reading: readingOf(media) })
  }
  const report = () => reporter.now(placeOf(state))
  const leaving = () => {
    look()
    report()
    converted.stop()
    activity.stop()
  }

  function send(event: PlaybackEvent) {
    // In a watched film, a place that is reported before it plays would begin a second viewing.
    if (event.type === 'seek') reporter.choose(file.completed ? undefined : event.to)
    const [next, ...acts] = step(state, event)
    const cause = causeOfChange(state, next)
    // The next step is loaded at once, so the failure is never shown.
    if (cause && film?.ladder.descend(cause)) return
    const fails = cause !== undefined || (event.type === 'verdict' && event.verdict !== undefined)
    if (fails && song?.ask((found) => send(found ? { type: 'reload' } : event))) return
    if (next !== state) show((state = next))
    if (state.step !== 'lost') question?.abort()
    acts.forEach(act)
    // The element's pause is reported only while the film is here.
    if (event.type === 'toggle' && !state.playing && state.step !== 'here') report()
  }

  function act(what: Act) {
    switch (what.do) {
      case 'load':
        load()
        return
      case 'unload':
        library?.abort()
        empty()
        return
      case 'play':
        play()
        return
      case 'pause':
        media.pause()
        return
      case 'seek':
        // hls.js would first wait for the segment of the earlier position.
        if (library && state.step === 'loading') load()
        else if (readsMatroska()) seeker.seek(what.to)
        else media.currentTime = what.to
        return
      case 'report':
        report()
        return
      case 'ask':
        void ask(what.after)
    }
  }

  /** Safari is left out, because it may take a speed of 0 for a pause. */
  function readsMatroska() {
    const isMatroska = /matroska|webm/.test(file.mime_type ?? '')
    return film !== undefined && loaded?.version === null && isMatroska && !hasAirPlay()
  }

  function load() {
    judge = new Judge(media)
    seeker.cancel()
    countMove()
    library?.abort()
    library = undefined
    loaded = wanted()
    const { version } = loaded
    if (version === null) converted.stop()
    if (version !== null && hlsPlayer() === 'library') {
      library = new AbortController()
      empty()
      void loadWithLibrary(version, library.signal)
      return
    }
    const path = version === null ? filePath() : converted.start(version, state.time)
    // Without the fragment, a busy browser plays the film's first moment before the seek.
    media.src = node + path + (state.time > 0 ? `#t=${state.time}` : '')
    media.load()
    if (state.playing) play()
  }

  async function loadWithLibrary(version: string, signal: AbortSignal) {
    const playlist = converted.start(version, state.time)
    // This request starts ffmpeg, which then works while the browser loads hls.js.
    const playlistBytes = converted.fetch(playlist, signal)
    const module = await import('./hls').catch(() => undefined)
    if (signal.aborted) return
    if (module === undefined) {
      send({ type: 'withheld', failure: unreachable() })
      return
    }
    const onFailure = () => send({ type: 'broke', code: DECODE })
    const [start, offset] = [state.time, offsetOf(version)]
    module.playHLS(media, { playlist, playlistBytes, start, offset, converted, onFailure, signal })
    if (state.playing) play()
  }

  function empty() {
    seeker.cancel()
    media.removeAttribute('src')
    media.load()
  }

  function play() {
    // The file is not loaded yet; it starts then.
    if (!media.hasAttribute('src')) return
    media.play().catch((reason: unknown) => {
      // A browser may want a press first. Any other reason comes as an event too.
      if (reason instanceof DOMException && reason.name === 'NotAllowedError')
        send({ type: 'refused' })
    })
  }

  async function ask(after: number) {
    question?.abort()
    const asked = (question = new AbortController())
    const failure = await pause(after, asked.signal)
      .then(() => check(asked.signal))
      .catch((error: unknown) => error)
    if (!asked.signal.aborted) send({ type: 'answered', failure })
  }

  /** Throws why the server cannot send the film. */
  async function check(asked: AbortSignal) {
    const supply = await supplyWatch.read()
    await probeFile(filePath(), file.file_size, supply, state, asked)
    // Safari does not tell why it gets no playlist.
    if (loaded?.version && !library) await read(converted.start(loaded.version, state.time), asked)
  }

  function countMove() {
    if (node !== nodes.here) moves++
    node = nodes.here
  }

  function followNode() {
    // Each request of hls.js goes to the node that the app is with.
    if (library) countMove()
    else if (node !== nodes.here) send({ type: 'moved' })
  }

  /** Loads the film again at the same position if another step or audio track is chosen. */
  function followFilm() {
    const { version, audio } = wanted()
    if (version !== loaded?.version || audio !== loaded.audio) send({ type: 'reload' })
    const { step, plan: newest } = film?.store.get() ?? {}
    if (step) media.dataset.step = step.kind
    if (newest === plan) return
    plan = newest
    // The file has failed before its plan was known.
    const cause = state.trouble === 'cannot-decode' ? state.trouble : state.verdict
    if (cause && plan?.probe === 'done') film?.ladder.descend(cause)
  }

  /** The film first plays what it has. An element also waits after a seek into its buffer. */
  function passFailure() {
    const { failure } = converted
    const { time = 0, buffered = 0 } = readingOf(media)
    if (failure !== undefined && buffered < time + 1) send({ type: 'withheld', failure })
  }

  function tick() {
    send({ type: 'tick', converting: library ? converted.waits : Boolean(loaded?.version) })
    passFailure()
    const verdict = plan && judge.motion(state, plan)
    // These may be the fault of a busy device, so only another step is worth a note.
    if (verdict) film?.ladder.descend(verdict)
  }

  function conclude(verdict: Verdict | undefined) {
    if (verdict === state.verdict) return
    if (!verdict || !film?.ladder.descend(verdict)) send({ type: 'verdict', verdict })
  }

  const on = (types: (keyof HTMLMediaElementEventMap)[], handler: () => void) =>
    types.forEach((type) => media.addEventListener(type, handler, { signal }))
  const tell = (type: keyof HTMLMediaElementEventMap, event: PlaybackEvent) =>
    on([type], () => send(event))

  on(['timeupdate', 'progress', 'durationchange', 'volumechange', 'ratechange'], look)
  on(['seeking', 'seeked', 'pause', 'ended'], look)
  tell('loadedmetadata', { type: 'opened' })
  tell('canplay', { type: 'ready' })
  tell('playing', { type: 'moving' })
  tell('waiting', { type: 'waiting' })
  tell('progress', { type: 'bytes' })
  tell('seeking', { type: 'seeking' })
  tell('seeked', { type: 'seeked' })
  on(['play'], () => {
    if (!media.paused) send({ type: 'resumed' })
  })
  on(['pause'], () => {
    // At the end and after an error an element pauses by itself.
    if (!media.ended && !media.error) send({ type: 'paused' })
  })
  on(['ended'], () => {
    if (seeker.aim === undefined) send({ type: 'ended' })
  })
  on(['error'], () => send({ type: 'broke', code: media.error?.code ?? 0 }))
  on(['timeupdate'], () => {
    if (media.paused || state.step !== 'here') return
    reporter.playing(placeOf(state))
    // The server must know of a look before its first seek, which would begin a second viewing.
    if (film && file.completed) reporter.open(placeOf(state))
    conclude(judge.tracks(state, plan, film?.store.get().step))
  })
  on(['waiting'], passFailure)
  window.addEventListener('pagehide', leaving, { signal })

  const begin = async () => {
    const kept = keepTicket(file.id, signal, (next) => {
      converted.ticket = next
      if (film) film.subtitles.ticket = next
    })
    const keyframes = film?.begin()
    if (film && resumes) {
      const answers = Promise.all([keyframes, supplyWatch.read()])
      await Promise.race([answers, pause(KEYFRAMES_WITHIN, signal)]).catch(() => undefined)
      const time = resumePoint(film.keyframes, state)
      // A seek in the meantime stays exact.
      if (state.time === start.time) show((state = { ...state, time, from: time }))
    }
    // With AirPlay the television requests the film, and it has no cookies. Songs go to it from this device.
    if (hasAirPlay() && film) await kept
    if (film?.ready) await film.ready
    if (signal.aborted) return
    load()
    if (film) {
      followFilm()
      signal.addEventListener('abort', film.store.subscribe(followFilm))
      void supplyWatch.follow()
    }
    signal.addEventListener('abort', nodes.subscribe(followNode))
    clock = setInterval(() => {
      tick()
      activity.tick(state)
      if (film && !state.ended && !state.trouble) reporter.open(placeOf(state))
      // An element tells of a node that is gone when its bytes are long used up, and never of one that is back.
      if (state.playing || nodes.away) void nodes.look()
    }, 1_000)
  }
  if (whenSeen && document.hidden)
    for (const listener of [whenSeen, () => void begin()])
      document.addEventListener('visibilitychange', listener, { once: true, signal })
  else void begin()

  return {
    get state() {
      return state
    },
    get moves() {
      return moves
    },
    get converter() {
      return loaded?.version ? converted.converter : undefined
    },
    get segments() {
      return library && converted
    },
    reporter,
    send,
    leave() {
      leaving()
      left.abort()
      question?.abort()
      clearInterval(clock)
      media.pause()
      library?.abort()
      empty()
      delete media.dataset.step
    },
  }
}

function placeOf({ time, duration, ended }: Playback) {
  return { position: time, duration, ended }
}
