import { expect, test } from '@playwright/test'

/** True in `make bench`, which runs the tests with the tag @bench on an idle machine. */
export const BENCH = process.env.TELEPLAY_BENCH !== undefined

/**
 * Notes a measured time in ms, and checks its limit in `make bench`. `make test` runs several
 * programs at once, so a time says nothing there.
 */
export function limit(what: string, ms: number, most: number): void {
  const line = `${what}: ${ms.toFixed(0)} ms, limit ${most} ms`
  test.info().annotations.push({ type: 'measured', description: line })
  if (!BENCH) return
  process.stdout.write(`${line}\n`)
  expect.soft(ms, what).toBeLessThanOrEqual(most)
}
