import { isTransient, noTelegram, restOf } from '@/lib/api-error'
import { retryPause } from '@/lib/pause'
import {
  isHeld,
  isNoTelegram,
  isOutputChanged,
  isUpstream,
  type Trouble,
  troubleOf,
} from './recovery'
import { bytesIn, cachedAhead, isCutOff, isLineTooSlow, type Supply, waitFor } from './supply'
import type { Verdict } from './verdict'

/** What a media element says of itself at any time. */
export interface Reading {
  time: number
  duration: number
  /** How far bytes are there without a gap from where we are. */
  buffered: number
  volume: number
  muted: boolean
  speed: number
}

/** What a player shows, and all that it decides by. */
export interface Playback extends Reading {
  /**
   * loading: the element reads the head of the file · here: its time is ours · lost: it gets
   * no bytes, and the server is asked why · failed: the file cannot be shown.
   *
   * `time` is always the place that the person is at: only while the film is here does it
   * follow the element, which stands at 0 after each load.
   */
  step: 'loading' | 'here' | 'lost' | 'failed'
  /** What the person wants. A loss of the connection pauses the element, and not this. */
  playing: boolean
  ended: boolean
  /** It should move and does not: bytes are on their way. */
  waiting: boolean
  /** Seconds of waiting without one byte, and without the word of the node that it waits for Telegram. */
  still: number
  /** Where the last load or seek led to. */
  from: number
  /** The node that the element reads from is gone: it plays on with what it has. */
  cut: boolean
  /** The element has understood this file before. */
  opened: boolean
  /** Loads and questions since the film last went on. */
  tries: number
  /** The element has ended with an error that may mean a missing decoder. */
  unreadable: boolean
  /** Such errors in a row, after each of which the server could send every byte. */
  refusals: number
  /** Something has changed since the element was loaded, so a new load may succeed. */
  stale: boolean
  /** What the server has of the file; undefined = it has not said. */
  supply?: Supply
  /** The film has run out of bytes while it played. */
  stalled: boolean
  /** The seconds at which it has lately done so, although the server had the bytes. */
  cachedStalls: number[]
  /** It is paused until it can play without stops. */
  holding: boolean
  /** What is wrong with the connection, while trying goes on. */
  why?: unknown
  trouble?: Trouble
  /** The server's answer that has caused the trouble. */
  failure?: unknown
  verdict?: Verdict
}

export type PlaybackEvent =
  // The person.
  | { type: 'toggle' | 'again' | 'hold' }
  /** Another audio track or another step is chosen. */
  | { type: 'reload' }
  /** Automatic takes another quality, so the stalls so far are dealt with. */
  | { type: 'adapted' }
  | { type: 'seek'; to: number }
  // The element.
  | { type: 'reading'; reading: Partial<Reading> }
  | { type: 'opened' | 'ready' | 'moving' | 'waiting' | 'bytes' }
  | { type: 'resumed' | 'paused' | 'seeking' | 'seeked' | 'ended' }
  /** The browser wants a press before it plays. */
  | { type: 'refused' }
  | { type: 'broke'; code: number }
  | { type: 'verdict'; verdict: Verdict | undefined }
  // The world.
  /** `converting`: a node is working on the next segment. */
  | { type: 'tick'; converting?: boolean }
  /** A request for a converted film has failed. One that may succeed later is being repeated. */
  | { type: 'withheld'; failure: unknown }
  /** The node holds a request until Telegram answers. A new one would only wait again. */
  | { type: 'held'; why: unknown }
  /** The node says that the viewer has lost the file. */
  | { type: 'denied'; failure: unknown }
  /** The app is with another node. */
  | { type: 'moved' }
  | { type: 'supply'; supply: Supply | undefined }
  /** The server's answer to `ask`: the bytes, or a failure. */
  | { type: 'answered'; failure?: unknown }

/** What is to be done: with the element, or with the server. */
export type Act =
  | { do: 'load' | 'unload' | 'play' | 'pause' }
  | { do: 'seek'; to: number }
  /** Tell the server the place. */
  | { do: 'report' }
  /** Ask the server in `after` ms whether it has the bytes. A new question replaces the last. */
  | { do: 'ask'; after: number }

/** The codes of MediaError. Browsers also give them when the bytes did not arrive. */
export const DECODE = 3
const FORMAT = 4

/** A server that sends nothing for so many seconds is asked why. Browsers wait for minutes. */
export const PATIENCE = 8
/** The same for a node that converts. It may be slow, and would lose its work by a new load. */
const CONVERTER_PATIENCE = 120
/** Without Telegram, a film that gets nothing for so many seconds has run out. */
const RUN_OUT = 2
/** In ms: how often the server is asked whether Telegram is back. */
const OUTAGE_PAUSE = 2_000

/** With so many seconds cached ahead, Telegram is not what a film waits for. */
const WELL_AHEAD = 60
/** An earlier stop, in seconds after a start or a seek, is no sign of a slow line. */
const STALLS_AFTER = 3
/** A stall counts until so many seconds of the film have played. */
const RECENT = 60

/** A film that got so many seconds on from its last start has its connection back. */
export const STEADY = 1

export function startOf(duration: number | null, time: number): Playback {
  return {
    step: 'loading',
    playing: true,
    ended: false,
    waiting: true,
    still: 0,
    from: time,
    cut: false,
    opened: false,
    tries: 0,
    unreadable: false,
    refusals: 0,
    stale: false,
    stalled: false,
    cachedStalls: [],
    holding: false,
    time,
    duration: duration ?? 0,
    buffered: 0,
    volume: 1,
    muted: false,
    speed: 1,
  }
}

/** The player as a machine: what becomes of it by an event, and what is to be done then. */
export function step(state: Playback, event: PlaybackEvent): [Playback, ...Act[]] {
  const [next, ...acts] = change(state, event)
  // A paused film waits for nothing: an iPhone loads next to nothing before somebody presses play.
  return [next.waiting && !next.playing ? { ...next, waiting: false } : next, ...acts]
}

function change(state: Playback, event: PlaybackEvent): [Playback, ...Act[]] {
  const here = state.step === 'here'
  switch (event.type) {
    case 'toggle':
      if (state.step === 'failed') return change(state, { type: 'again' })
      if (state.playing) return [{ ...state, playing: false }, { do: 'pause' }]
      return [
        resume(state),
        { do: 'play' },
        // A press is a reason to look at once.
        ...(state.step === 'lost' ? [{ do: 'ask', after: 0 } as const] : []),
      ]
    case 'hold':
      return [{ ...state, playing: false, holding: true }, { do: 'pause' }]
    case 'seek': {
      // The server may have the bytes of the new place, but Chromium first ends the read that hangs.
      const next = {
        ...state,
        time: event.to,
        from: event.to,
        ended: false,
        stale: true,
        cachedStalls: [],
      }
      const seek = { do: 'seek', to: event.to } as const
      if (state.trouble === 'damaged' || state.trouble === 'not-converted')
        return load({ ...next, trouble: undefined })
      if (state.step === 'lost') return [next, seek, { do: 'ask', after: 0 }]
      const hangs = state.waiting && (isNoTelegram(state.why) || isHeld(state.why))
      return hangs ? load(next) : [next, seek]
    }
    case 'again':
      return load({ ...steady(state), playing: true, holding: false, trouble: undefined })
    case 'reload':
      return load({
        ...steady(state),
        trouble: undefined,
        verdict: undefined,
        opened: false,
        cachedStalls: [],
      })
    case 'adapted':
      return [{ ...state, stalled: false, cachedStalls: [] }]

    case 'reading':
      return [read(state, event.reading)]
    case 'opened':
      return [
        { ...state, step: 'here', opened: true, from: state.time },
        // After a seek to 0 during the load, the element would still start at the second in its address.
        ...(state.time > 0 || state.stale ? [{ do: 'seek', to: state.time } as const] : []),
      ]
    case 'ready': {
      // One that was silent for long goes on by itself.
      const next = { ...state, waiting: false, step: state.step === 'lost' ? 'here' : state.step }
      return [state.playing ? next : steady(next)]
    }
    case 'moving':
      return [
        {
          ...state,
          step: 'here',
          waiting: false,
          ended: false,
          why: undefined,
          trouble: undefined,
        },
      ]
    case 'waiting':
      return here ? wait(stall(state)) : [state]
    case 'seeking':
      return here ? wait({ ...state, from: state.time }) : [state]
    case 'seeked':
      return here ? [{ ...state, stale: false }, { do: 'report' }] : [state]
    case 'bytes':
      return [state.still > 0 ? { ...state, still: 0 } : state]
    case 'resumed':
      return [resume(state)]
    case 'paused':
      // An element also pauses for an error, and while it is loaded again.
      return here ? [{ ...state, playing: false, waiting: false }, { do: 'report' }] : [state]
    case 'refused':
      return [{ ...state, playing: false }]
    case 'ended':
      return [{ ...state, playing: false, ended: true, waiting: false }, { do: 'report' }]
    case 'verdict':
      return [{ ...state, verdict: event.verdict }]

    case 'broke':
      // An element that has got no bytes for long says nothing about the format.
      if (state.step === 'failed' || state.step === 'lost') return [state]
      return lose({
        ...state,
        stale: true,
        // What was understood before is understood.
        unreadable: event.code === DECODE || (event.code === FORMAT && !state.opened),
      })
    case 'tick': {
      if (!state.waiting || !(here || state.step === 'loading')) return [state]
      const still = state.still + 1
      if (still >= (event.converting ? CONVERTER_PATIENCE : PATIENCE))
        return lose({ ...state, unreadable: false })
      if (still < RUN_OUT || !isCutOff(state.supply)) return [{ ...state, still }]
      const runOut = { ...state, still, why: noTelegram() }
      return state.stale ? load(runOut) : [runOut]
    }
    case 'withheld':
      return withheld(state, event.failure)
    case 'held':
      if (!state.waiting || isCutOff(state.supply)) return [state]
      return [{ ...state, still: 0, why: event.why }]
    case 'denied':
      return [fail(state, 'gone', event.failure), { do: 'unload' }]
    case 'supply':
      return supplied(state, event.supply)
    case 'moved':
      if (state.step === 'failed') return [state]
      // The element first plays the bytes that it has. Loading the film from another node stops the
      // picture for half a second, and a film that is nearly over does not need it.
      return here && !state.waiting ? [{ ...state, cut: true }] : load(state)
    case 'answered':
      return state.step === 'lost' ? answered(state, event.failure) : [state]
  }
}

/** The film moves as soon as it is here. Of one that is here the element says whether it waits. */
function resume(state: Playback): Playback {
  if (state.playing) return { ...state, ended: false }
  const waiting = state.step !== 'here'
  return { ...state, playing: true, holding: false, ended: false, waiting, still: 0 }
}

/** Counts a stop in the middle of playing. The wait after a start or a seek is none. */
function stall(state: Playback): Playback {
  const { time, from, waiting, cut, buffered, supply } = state
  if (waiting || cut || time < from + STALLS_AFTER) return state
  // With bytes in its buffer, the element waits for its decoder.
  const empty = buffered < time + PATIENCE
  const cached = empty && supply !== undefined && cachedAhead(supply, state) >= WELL_AHEAD
  const earlier = state.cachedStalls.slice(-1)
  return { ...state, stalled: true, cachedStalls: cached ? [...earlier, time] : [] }
}

/** Returns which way is too slow for a film that has stalled: to the server, or from there to here. */
export function slowWay(state: Playback): 'telegram' | 'device' | undefined {
  const { supply, stalled, holding, cachedStalls, time } = state
  if (holding) return 'telegram'
  if (cachedStalls.filter((at) => at > time - RECENT).length > 1) return 'device'
  return stalled && supply && isLineTooSlow(supply, state) ? 'telegram' : undefined
}

/** Reports whether only the cached parts play well now, because Telegram is unreachable or too slow. */
export function dependsOnCache(state: Playback): boolean {
  return isCutOff(state.supply) || isNoTelegram(state.why) || slowWay(state) === 'telegram'
}

function supplied(state: Playback, supply: Supply | undefined): [Playback, ...Act[]] {
  const before = state.supply
  // A node that has the missing bytes may have come back.
  const more = supply && before && bytesIn(supply.ranges) > bytesIn(before.ranges)
  const next = { ...state, supply, stale: state.stale || (state.step === 'lost' && more === true) }
  if (state.holding && supply && waitFor(supply, state) === 0)
    return change({ ...next, stalled: false }, { type: 'toggle' })
  return [next]
}

/** Bytes are on their way, unless nobody is left to send them. Browsers would wait for half a minute. */
function wait(state: Playback): [Playback, ...Act[]] {
  return state.cut ? load(state) : [{ ...state, waiting: true, still: 0 }]
}

function read(state: Playback, reading: Partial<Reading>): Playback {
  if (state.step !== 'here')
    return { ...state, ...reading, time: state.time, buffered: state.buffered }
  const next = { ...state, ...reading }
  return next.time >= next.from + STEADY ? steady(next) : next
}

function steady(state: Playback): Playback {
  return { ...state, tries: 0, refusals: 0, why: undefined }
}

function load(state: Playback): [Playback, Act] {
  return [
    { ...state, step: 'loading', waiting: true, still: 0, cut: false, stale: false },
    { do: 'load' },
  ]
}

/** The first question comes at once: most servers have only blinked. */
function lose(state: Playback): [Playback, Act] {
  const after = state.tries === 0 ? 0 : retryPause(state.tries - 1)
  return [
    { ...state, step: 'lost', waiting: true, still: 0, cachedStalls: [] },
    { do: 'ask', after },
  ]
}

function withheld(state: Playback, failure: unknown): [Playback, ...Act[]] {
  if (state.step !== 'loading' && !(state.step === 'here' && state.waiting)) return [state]
  const trouble = troubleOf(failure)
  if (trouble) return [fail(state, trouble, failure)]
  if (isTransient(failure)) return [{ ...state, why: failure }]
  // A node that fails twice at the same place cannot make this version.
  return lose({ ...state, unreadable: !isOutputChanged(failure) })
}

function fail(state: Playback, trouble: Trouble, failure: unknown): Playback {
  return { ...state, step: 'failed', waiting: false, why: undefined, trouble, failure }
}

function answered(state: Playback, failure: unknown): [Playback, ...Act[]] {
  // A first refusal may have met a server that has come back meanwhile; a second one is the format.
  const unreadable = state.unreadable && failure === undefined
  const refusals = unreadable ? state.refusals + 1 : 0
  const trouble = refusals > 1 ? 'cannot-decode' : troubleOf(failure)
  if (trouble) return [fail(state, trouble, failure)]
  const next = { ...state, tries: state.tries + 1, unreadable, refusals, why: failure }
  if (failure === undefined) return load(next)
  // Only the element can find out whether the cached bytes are enough for its place.
  if (isNoTelegram(failure))
    return state.stale ? load(next) : [next, { do: 'ask', after: OUTAGE_PAUSE }]
  const after = Math.max(retryPause(state.tries), restOf(failure))
  return [
    { ...next, stale: next.stale || !isUpstream(failure) },
    { do: 'ask', after },
  ]
}
