import { noTelegram } from '@/lib/api-error'
import { serverNow } from '@/lib/clock'
import { probe } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'
import { nodes } from '@/lib/nodes'
import { pause } from '@/lib/pause'
import { search } from '@/lib/request'
import { saveProgress } from '../api/save-progress'
import { SupplyWatch } from '../api/supply'
import { keepTicket } from '../api/ticket'
import { type Act, type Playback, type PlaybackEvent, step } from '../core/playback'
import { Reporter } from '../core/reporter'
import { isCutOff, missingByte, uncachedByte } from '../core/supply'
import { verdictOf } from '../core/verdict'
import { hasAirPlay } from './elements'
import type { Film } from './film'
import { readingOf } from './reading'
import { signsOf } from './signs'

export interface Engine {
  /** As it is now; a screen may be one drawing behind. */
  readonly state: Playback
  /** How often it has changed to another node. */
  readonly moves: number
  send: (event: PlaybackEvent) => void
  /** Ends it and empties the element, which would go on reading if it were only forgotten. */
  leave: () => void
}

interface Options {
  /** In a tab behind others, it starts when somebody sees it. */
  whenSeen: boolean
  film?: Pick<Film, 'ready' | 'tracks' | 'audioNumber'>
}

/**
 * Plays a file in the browser's own media element: tells the machine what the
 * element says, does what the machine decides, shows each new state and reports the place.
 */
export function playNative(
  media: HTMLMediaElement,
  file: Pick<MediaFile, 'id' | 'stream_url' | 'file_size'>,
  start: Playback,
  show: (state: Playback) => void,
  { whenSeen, film }: Options,
): Engine {
  const left = new AbortController()
  const { signal } = left
  let state = start
  let question: AbortController | undefined
  let clock: ReturnType<typeof setInterval> | undefined
  let judged = false
  /** The node that the element reads from. */
  let node = nodes.here
  let moves = 0
  /** The audio track that the element has got. */
  let audio: number | undefined
  /** With a ticket, any node serves the file, also while none has the library. */
  let ticket: string | undefined
  const path = () => file.stream_url + search({ ticket, audio: film?.audioNumber })

  const reporter = new Reporter((place) => saveProgress(file.id, place), serverNow)
  const supplyWatch = new SupplyWatch(file.id, signal, (supply) => send({ type: 'supply', supply }))
  const look = () => {
    if (media.readyState > 0) send({ type: 'reading', reading: readingOf(media) })
  }
  const report = () => reporter.now(placeOf(state))
  const leaving = () => {
    look()
    report()
  }

  function send(event: PlaybackEvent) {
    const [next, ...acts] = step(state, event)
    if (next !== state) show((state = next))
    if (state.step !== 'lost') question?.abort()
    acts.forEach(act)
  }

  function act(what: Act) {
    switch (what.do) {
      case 'load':
        judged = false
        if (node !== nodes.here) moves++
        node = nodes.here
        audio = film?.audioNumber
        // Without the fragment, a busy browser plays the film's first moment before the seek.
        media.src = node + path() + (state.time > 0 ? `#t=${state.time}` : '')
        media.load()
        if (state.playing) play()
        return
      case 'play':
        play()
        return
      case 'pause':
        media.pause()
        return
      case 'seek':
        media.currentTime = what.to
        return
      case 'report':
        report()
        return
      case 'ask':
        void ask(what.after)
    }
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

  /** Throws why the server cannot send the film. A byte from its cache would prove too little. */
  async function check(asked: AbortSignal) {
    const supply = await supplyWatch.read()
    if (isCutOff(supply)) throw noTelegram()
    const known = supply ?? { size: file.file_size, ranges: [] }
    // Nobody knows which bytes an element has lacked when it refuses a file.
    const byte = state.unreadable ? uncachedByte(known, Math.random()) : missingByte(known, state)
    await probe(path(), asked, byte)
  }

  function follow() {
    if (node !== nodes.here) send({ type: 'moved' })
  }

  function judge() {
    const played = state.time - state.from
    // A hidden tab may leave out the picture.
    if (judged || state.step !== 'here' || document.hidden) return
    const verdict = verdictOf(signsOf(media, played))
    judged = played >= 3 || verdict !== undefined
    if (verdict) send({ type: 'verdict', verdict })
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
  tell('ended', { type: 'ended' })
  on(['error'], () => send({ type: 'broke', code: media.error?.code ?? 0 }))
  on(['timeupdate'], () => {
    if (media.paused || state.step !== 'here') return
    reporter.playing(placeOf(state))
    judge()
  })
  window.addEventListener('pagehide', leaving, { signal })

  const begin = async () => {
    const kept = keepTicket(file.id, signal, (next) => (ticket = next))
    // With AirPlay the television requests the film, and it has no cookies. Songs go to it from this device.
    if (hasAirPlay() && film) await kept
    if (film?.ready) await film.ready
    if (signal.aborted) return
    act({ do: 'load' })
    // The tracks have come late, and another one than the first is wanted.
    void film?.tracks.then(() => {
      if (!signal.aborted && film.audioNumber !== audio) send({ type: 'reload' })
    })
    if (film) void supplyWatch.follow()
    signal.addEventListener('abort', nodes.subscribe(follow))
    clock = setInterval(() => {
      send({ type: 'tick' })
      if (film && !state.ended && !state.trouble) reporter.open(placeOf(state))
      // An element tells of a node that is gone when its bytes are long used up.
      if (state.playing) void nodes.look()
    }, 1_000)
  }
  if (whenSeen && document.hidden)
    document.addEventListener('visibilitychange', () => void begin(), { once: true, signal })
  else void begin()

  return {
    get state() {
      return state
    },
    get moves() {
      return moves
    },
    send,
    leave() {
      leaving()
      left.abort()
      question?.abort()
      clearInterval(clock)
      media.pause()
      media.removeAttribute('src')
      media.load()
    },
  }
}

function placeOf({ time, duration, ended }: Playback) {
  return { position: time, duration, ended }
}
