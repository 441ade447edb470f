import { expect, test } from '@playwright/test'

/** True in `make bench-all`, which runs the tests with the tag @bench on an idle machine. */
export const BENCH = process.env.TELEPLAY_BENCH !== undefined

export const percentile = (times: number[], percent: number) =>
  [...times].sort((a, b) => a - b)[Math.ceil((percent * times.length) / 100) - 1] ?? NaN

function print(line: string): void {
  test.info().annotations.push({ type: 'measured', description: line })
  if (BENCH) process.stdout.write(`${line}\n`)
}

/** Notes a measured time, and prints it in `make bench-all`. It has no limit, because it depends on the machine. */
export function printTime(what: string, ms: number): void {
  print(`${what}: ${ms.toFixed(0)} ms`)
}

/** Prints a figure in `make bench-all`, and checks its limit. */
export function limitFigure(what: string, value: number, most: number, goal = most): void {
  const missed = value > goal ? ', goal missed' : ''
  print(`${what}: ${value.toFixed(2)}, goal ${goal}, limit ${most}${missed}`)
  expect.soft(value, what).toBeLessThanOrEqual(most)
}

/** Times of the same action in the app and on a bare page, in ms, measured in turn. */
export type Times = Record<'app' | 'bare', number[]>

/**
 * Checks that the app's median time is at most `most` times that of the bare page. Call it only in
 * `make bench-all`: `make test-all` runs several programs at once, so a time says nothing there.
 */
export function limitRatio(what: string, { app, bare }: Times, most: number): void {
  const ratio = percentile(app, 50) / percentile(bare, 50)
  const describe = (times: number[]) =>
    `${percentile(times, 50).toFixed(0)} ms (p95 ${percentile(times, 95).toFixed(0)})`
  print(
    `${what}: ${describe(app)}, bare page ${describe(bare)}: ${ratio.toFixed(2)} ×, goal and limit ${most}`,
  )
  expect.soft(ratio, what).toBeLessThanOrEqual(most)
}
