import type { Schemas } from '@/lib/api.gen'
import { byteAt } from './recovery'

/** What the household's nodes have of a file, and how fast they get the rest. */
export type Supply = Schemas['Cached'] & {
  /** The bytes a second that were added recently; undefined = not watched for long enough. */
  growth?: number
}

/** Where a film is, and how fast it is played. */
export interface Course {
  time: number
  duration: number
  speed: number
}

type Range = Supply['ranges'][number]

/** Bytes and seconds are not proportional, so a byte within so many seconds may be needed now. */
const NEAR = 30
/** A wait is computed for this part of the line's rate, which varies. */
const SAFE_PART = 0.8

export function bytesIn(ranges: Range[]): number {
  return ranges.reduce((sum, { start, end }) => sum + end - start, 0)
}

/** Returns the ranges that are not cached, from a byte on. */
function gapsOf({ ranges, size }: Pick<Supply, 'ranges' | 'size'>, from = 0): Range[] {
  return [...ranges, { start: size, end: size }]
    .map(({ start }, i) => ({ start: Math.max(from, ranges[i - 1]?.end ?? 0), end: start }))
    .filter(({ start, end }) => start < end)
}

export function isWhole(supply: Supply): boolean {
  return gapsOf(supply).length === 0
}

/** Reports whether the file has bytes that nobody can get now. */
export function isCutOff(supply: Supply | undefined): boolean {
  return supply !== undefined && !supply.telegram && !isWhole(supply)
}

/** Returns the cached ranges as parts of the file, from 0 to 1, without those that are too short to see. */
export function stretchesOf({ ranges, size }: Supply): Range[] {
  return ranges
    .map(({ start, end }) => ({ start: start / size, end: end / size }))
    .filter(({ start, end }) => end - start >= 0.002)
}

/** Returns the byte that a film which has stopped most likely lacks. */
export function missingByte(supply: Pick<Supply, 'ranges' | 'size'>, course: Course): number {
  const at = (time: number) => byteAt(time, course.duration, supply.size)
  const [gap] = gapsOf(supply, at(course.time))
  return gap && gap.start <= at(course.time + NEAR) ? gap.start : at(course.time)
}

/**
 * Returns a byte that must come from Telegram, if there is one. It is chosen by `random`, from 0 to
 * 1, because a node has the bytes that were just read in its memory.
 */
export function uncachedByte(supply: Pick<Supply, 'ranges' | 'size'>, random: number): number {
  const gaps = gapsOf(supply)
  let left = Math.floor(random * bytesIn(gaps))
  for (const { start, end } of gaps) {
    if (left < end - start) return start + left
    left -= end - start
  }
  return 0
}

/** Returns how many seconds of the film are cached from its position on; Infinity = all. */
export function cachedAhead(supply: Supply, { time, duration }: Course): number {
  const [gap] = gapsOf(supply, byteAt(time, duration, supply.size))
  return gap ? Math.max(0, (gap.start / supply.size) * duration - time) : Infinity
}

/** Returns the bytes a second that come from Telegram; 0 = unknown. */
export function lineRate({ rate, growth }: Supply): number {
  return rate > 0 ? rate : (growth ?? 0)
}

/** Returns the size up to which a film of this length plays from Telegram without stops. */
export function sizeThatFits(supply: Supply, { duration, speed }: Course): number {
  return (SAFE_PART * lineRate(supply) * duration) / speed
}

/** Reports whether a film plays faster than it arrives from Telegram, and would run out. */
export function isLineTooSlow(supply: Supply, course: Course): boolean {
  const needed = (supply.size / course.duration) * course.speed
  return lineRate(supply) < needed && (waitFor(supply, course) ?? 0) > 0
}

/**
 * Returns how many seconds a film must wait, so that each byte arrives from Telegram before it is
 * played. Infinity = the nodes do not fetch ahead; undefined = the line's rate is not known.
 */
export function waitFor(supply: Supply, { time, duration, speed }: Course): number | undefined {
  const { size, telegram, growth } = supply
  const needed = (size / duration) * speed
  const line = lineRate(supply)
  const from = byteAt(time, duration, size)
  const gaps = gapsOf(supply, from)
  if (gaps.length === 0) return 0
  if (!telegram || !(duration > 0) || line === 0) return undefined
  // The film gets less than the line has if requests are repeated, others use it, or a setting limits it.
  const share = Math.min(line, growth ?? line)
  let [missing, wait] = [0, 0]
  for (const { start, end } of gaps) {
    missing += end - start
    wait = Math.max(wait, missing / (SAFE_PART * share) - (end - from) / needed)
  }
  return wait
}

/** Returns the wait to show a second later. It follows the estimate only when that differs clearly. */
export function nextShown(shown: number, estimate: number, counting: boolean): number {
  const next = Math.max(1, counting ? shown - 1 : shown)
  return Math.abs(next - estimate) <= 10 + 0.1 * Math.min(next, estimate) ? next : estimate
}

/** In ms: rates are measured over this time. The growth is known after half of it. */
const WINDOW = 120_000

/** Measures how fast the cached part of a file grows, and evens out the rates that the server names. */
export class SupplyMeter {
  private samples: { at: number; bytes: number; rate: number }[] = []

  /** Takes the server's answer at a time in ms. */
  add(cached: Schemas['Cached'], at: number): Supply {
    const bytes = bytesIn(cached.ranges)
    // An outage and evicted chunks say nothing about the line.
    const kept = this.samples.filter((one) => one.at >= at - WINDOW && one.bytes <= bytes)
    this.samples = cached.telegram ? [...kept, { at, bytes, rate: cached.rate }] : []
    const rates = this.samples.map(({ rate }) => rate).filter((rate) => rate > 0)
    const rate = rates.sort((a, b) => b - a)[Math.floor(rates.length / 2)] ?? 0
    const [first] = this.samples
    if (first === undefined || at - first.at < WINDOW / 2) return { ...cached, rate }
    return { ...cached, rate, growth: (1_000 * (bytes - first.bytes)) / (at - first.at) }
  }
}
