import { isAtHome, type Keyframes } from './keyframes'
import type { Playback } from './playback'

// Rates and bitrates are in bits a second.

/** One thing that Automatic can play: a file as it is, or converted to the height of a quality. */
export interface Rung {
  file: number
  quality?: number
  bitrate: number
}

/** A film fits a line if it needs at most this part of it. */
export const FITS = 0.85
/** A line is too slow if it brings less than this part of the film. */
const TOO_SLOW = 0.9
/** A step up needs a line with so many times its bitrate. */
export const AMPLE = 1.5
/** A rate is measured over so many seconds in which the player wanted bytes. */
const WINDOW = 5
/** With more seconds in its buffer, a film is in no hurry. */
const LOW_BUFFER = 10

/** Returns the first rung that fits a rate, or else the lightest. */
export function fitting(rungs: Rung[], rate: number): Rung | undefined {
  const lightest = Math.min(...rungs.map(({ bitrate }) => bitrate))
  return rungs.find(({ bitrate }) => bitrate <= Math.max(FITS * rate, lightest))
}

/** Reports whether a film that gets this rate is about to stop, or has stopped. */
export function runsOut(
  { time, buffered, waiting, speed }: Playback,
  rate: number,
  bitrate: number,
) {
  return rate < TOO_SLOW * bitrate * speed && (waiting || buffered < time + LOW_BUFFER)
}

/** Reports whether the nodes could send a file faster than this rate, so that the viewer's line holds it back. */
export function nodesAreAhead(keyframes: Keyframes, state: Playback, rate: number): boolean {
  const { time, buffered, supply } = state
  const has = (seconds: number) =>
    isAtHome(keyframes, state, time, Math.max(time, buffered) + seconds)
  // Browsers only estimate their buffer, so a short lead alone proves too little.
  return has(60) || (has(2) && 8 * (supply?.rate ?? 0) > AMPLE * rate)
}

/** Measures the rate at which a player gets its film. */
export class RateMeter {
  private samples: { bits: number; seconds: number }[] = []

  /** Takes what has arrived in some seconds in which the player wanted bytes. */
  add(bits: number, seconds: number): void {
    if (seconds > 0) this.samples.push({ bits, seconds })
    while (this.total('seconds') - (this.samples[0]?.seconds ?? 0) >= WINDOW) this.samples.shift()
  }

  clear(): void {
    this.samples = []
  }

  /** It is undefined while the time is too short, and after a gap: an outage is no rate. */
  get rate(): number | undefined {
    const seconds = this.total('seconds')
    const gaps = this.samples.filter(({ bits }) => bits <= 0).length
    return seconds < WINDOW - 0.5 || gaps > 1 ? undefined : this.total('bits') / seconds
  }

  private total(field: 'bits' | 'seconds'): number {
    return this.samples.reduce((sum, sample) => sum + sample[field], 0)
  }
}

/** Lets a film step up after some good checks in a row. Each step up that was taken back doubles their number. */
export class Patience {
  private needed = 2
  private good = 0
  private rose = false

  /** Takes a check, and reports whether the film steps up now. */
  allows(isGood: boolean): boolean {
    this.good = isGood ? this.good + 1 : 0
    if (this.good < this.needed) return false
    this.good = 0
    return (this.rose = true)
  }

  /** No check shows that a converter has become faster, so a film that may have waited for one is slow to try again. */
  stepDown(mayBeConverter = false): void {
    this.needed *= mayBeConverter ? 8 : this.rose ? 2 : 1
    this.good = 0
    this.rose = false
  }
}
