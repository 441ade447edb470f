import { expect, test } from 'vitest'
import { ApiError, noTelegram } from '@/lib/api-error'
import { type Act, type Playback, type PlaybackEvent, slowWay, startOf, step } from './playback'
import type { Supply } from './supply'

/** The state after the events, and what was to be done at the last one. */
function after(...events: PlaybackEvent[]): { state: Playback; acts: Act[] } {
  let [state, ...acts]: [Playback, ...Act[]] = [startOf(600, 0)]
  for (const event of events) [state, ...acts] = step(state, event)
  return { state, acts }
}

/** The film has 1,000 bytes a second, and so many seconds of it are cached. */
const has = (seconds: number, more: Partial<Supply> = {}): PlaybackEvent => ({
  type: 'supply',
  supply: {
    ...{ size: 600_000, ranges: [{ start: 0, end: seconds * 1_000 }], telegram: true, rate: 0 },
    ...more,
  },
})
const at = (time: number, buffered = time): PlaybackEvent => ({
  type: 'reading',
  reading: { time, buffered },
})
const ticks = (seconds: number) => Array<PlaybackEvent>(seconds).fill({ type: 'tick' })
const broke = (code: number): PlaybackEvent => ({ type: 'broke', code })
const answered = (failure?: ApiError): PlaybackEvent => ({ type: 'answered', failure })
const [served, cutOff] = [answered(), answered(noTelegram())]
const timedOut = answered(new ApiError(504, 'upstream_timeout', ''))
const started: PlaybackEvent[] = [{ type: 'opened' }, { type: 'ready' }, { type: 'moving' }]
const stallAt = (time: number, buffered = time): PlaybackEvent[] => [
  { type: 'moving' },
  at(time, buffered),
  { type: 'waiting' },
]
const runOut = [...started, has(100, { telegram: false }), ...stallAt(100)]
const lost = [...runOut, ...ticks(8), cutOff]
const load: Act = { do: 'load' }
const askAgain: Act = { do: 'ask', after: 2_000 }

test.each<[string, PlaybackEvent[]]>([
  ['silence, then an error', [...ticks(8), served, ...ticks(8), broke(4), served]],
  ['a failed question, then one error', [broke(4), timedOut, served, broke(4), served]],
  ['errors with an outage between them', [broke(4), served, broke(4), cutOff, broke(4), served]],
  ['a loss, then one error of the decoder', [...started, broke(2), served, broke(3), served]],
])('the decoder is not blamed after %s', (_, events) => {
  expect(after(...events)).toMatchObject({ state: { step: 'loading' }, acts: [load] })
})

test('a format is refused once Telegram is back', () => {
  const events = [broke(4), cutOff, broke(4), served, broke(4), served]
  expect(after(...events).state.trouble).toBe('cannot-decode')
})

test('silence alone names no cause', () => {
  expect(after(...started, has(100), ...stallAt(100), ...ticks(8)).state.why).toBeUndefined()
})

test('a film that runs out names Telegram, but not one that starts or is at home', () => {
  expect(after(...runOut, ...ticks(2)).state.why).toEqual(noTelegram())
  expect(after(has(100, { telegram: false }), ...ticks(1)).state.why).toBeUndefined()
  expect(after(has(600, { telegram: false }), ...ticks(7)).state.why).toBeUndefined()
})

test('it keeps its picture and asks for hours, and loads when Telegram is back', () => {
  const hours = [...lost, broke(2), ...Array<PlaybackEvent>(10_000).fill(cutOff)]
  expect(after(...lost).acts).toEqual([askAgain])
  expect(after(...hours).acts).toEqual([askAgain])
  expect(after(...hours, served)).toMatchObject({
    state: { time: 100, playing: true, why: undefined },
    acts: [load],
  })
})

test.each<[string, PlaybackEvent]>([
  ['a seek', { type: 'seek', to: 20 }],
  ['a restart of the node', answered(new ApiError(0, 'unreachable', ''))],
  ['the return of a node with more of the film', has(300, { telegram: false })],
])('without Telegram, the film is loaded once after %s', (_, event) => {
  expect(after(...lost, event, cutOff).acts).toEqual([load])
  expect(after(...lost, event, cutOff, ...ticks(8), cutOff).acts).toEqual([askAgain])
})

test('a seek that may hang behind an earlier read is done by a new load, once', () => {
  const seek: PlaybackEvent[] = [{ type: 'seek', to: 20 }, { type: 'seeking' }]
  expect(after(...runOut, ...ticks(2), { type: 'seek', to: 20 }).acts).toEqual([load])
  expect(after(...runOut, ...seek, ...ticks(2)).acts).toEqual([load])
  expect(after(...runOut, ...seek, ...ticks(4)).acts).toEqual([])
  expect(after(...runOut, ...seek, { type: 'seeked' }, ...ticks(2)).acts).toEqual([])
})

test('a seek asks at once', () => {
  expect(after(...lost, { type: 'seek', to: 20 }).acts).toContainEqual({ do: 'ask', after: 0 })
})

const slow = has(10, { rate: 500 })

test.each<[string, PlaybackEvent[], string | undefined]>([
  ['a slow line and a stall', [slow, ...stallAt(10)], 'telegram'],
  ['a slow line without a stall', [slow, at(5)], undefined],
  ['the wait after a seek', [slow, { type: 'seek', to: 50 }, { type: 'waiting' }], undefined],
  ['stalls on a fast line', [has(10, { rate: 5_000 }), ...stallAt(10), ...stallAt(12)], undefined],
  ['one stall of a cached film', [has(600), ...stallAt(10)], undefined],
  ['two of them', [has(600, { rate: 500 }), ...stallAt(10), ...stallAt(12)], 'device'],
  ['two, a minute ago', [has(600), ...stallAt(10), ...stallAt(12), at(75)], undefined],
  ['two with a full buffer', [has(600), ...stallAt(10, 60), ...stallAt(12, 60)], undefined],
  ['two while the server says nothing', [...stallAt(10), ...stallAt(12)], undefined],
])('which way is slow: %s', (_, events, way) => {
  expect(slowWay(after(...started, ...events).state)).toBe(way)
})

test('a film that waits for a slow line starts when enough is cached', () => {
  const holding: PlaybackEvent[] = [...started, slow, ...stallAt(10), { type: 'hold' }]
  expect(after(...holding).acts).toEqual([{ do: 'pause' }])
  for (const notYet of [has(300, { rate: 500 }), has(300), has(400, { telegram: false })])
    expect(after(...holding, notYet)).toMatchObject({ state: { holding: true }, acts: [] })
  const { state, acts } = after(...holding, has(370, { rate: 500 }))
  expect(acts).toEqual([{ do: 'play' }])
  expect(slowWay(state)).toBeUndefined()
})

test('a film that the person has paused does not start by itself', () => {
  const toggle: PlaybackEvent = { type: 'toggle' }
  const paused = [...started, slow, ...stallAt(10), { type: 'hold' } as const, toggle, toggle]
  expect(after(...paused, has(600))).toMatchObject({ state: { playing: false }, acts: [] })
})
