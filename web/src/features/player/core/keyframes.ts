import type { Schemas } from '@/lib/api.gen'
import type { Playback } from './playback'

/** The seconds to which a seek needs few bytes, and the bytes at which it begins to read. */
export type Keyframes = Schemas['Keyframes']

export const NO_KEYFRAMES: Keyframes = { times: [], offsets: [] }

type Place = Pick<Playback, 'time' | 'duration' | 'buffered' | 'supply'>

/** In seconds: how far a seek may land from its target, and a resume before it. */
const NEAR = 5
const RESUME_NEAR = 10
/** In seconds: a seek moves at least so far, and a player needs so much after its target. */
const STEP = 1

/** Returns the number of the last keyframe up to a second, or -1. */
const before = ({ times }: Keyframes, time: number) => times.filter((at) => at <= time).length - 1

/** Returns the byte of a second, as if the bitrate were constant between two keyframes. */
function byteOf(keyframes: Keyframes, time: number, duration: number, size: number): number {
  const { times, offsets } = keyframes
  const n = before(keyframes, time)
  const [from = 0, to = duration] = [times[n], times[n + 1]]
  const [start = 0, end = size] = [offsets[n], offsets[n + 1]]
  return time >= to ? end : start + ((end - start) * (time - from)) / (to - from)
}

/** Reports whether the household's nodes have all that plays from one second to another. */
export function isAtHome(
  keyframes: Keyframes,
  { supply, duration }: Place,
  from: number,
  to: number,
): boolean {
  if (supply === undefined) return false
  const byte = (time: number) => byteOf(keyframes, time, duration, supply.size)
  const first = keyframes.offsets[before(keyframes, from)] ?? byte(from)
  const last = byte(to)
  return supply.ranges.some(({ start, end }) => start <= first && last <= end)
}

const staysExact = (keyframes: Keyframes, place: Place, to: number) =>
  before(keyframes, to) < 0 || to >= place.duration || isAtHome(keyframes, place, to, to + STEP)

/** Returns where a seek lands. If Telegram must send its place, that is a near keyframe in its direction. */
export function landing(keyframes: Keyframes, place: Place, to: number): number {
  const { time, buffered } = place
  if ((to >= time && to < buffered) || staysExact(keyframes, place, to)) return to
  const away = (at: number) => Math.abs(at - to)
  const near = keyframes.times.filter(
    (at) => away(at) <= NEAR && (at - time) * Math.sign(to - time) >= STEP,
  )
  return near.sort((a, b) => away(a) - away(b))[0] ?? to
}

/** Returns where a film resumes. If Telegram must send its place, that is the keyframe before. */
export function resumePoint(keyframes: Keyframes, place: Place): number {
  const { time } = place
  const earlier = keyframes.times[before(keyframes, time)] ?? time
  return staysExact(keyframes, place, time) || time - earlier > RESUME_NEAR ? time : earlier
}
