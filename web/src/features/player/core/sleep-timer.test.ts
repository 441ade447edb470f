import { expect, test } from 'vitest'
import { SleepTimer } from './sleep-timer'

test('the sleep timer counts only minutes of listening, and is due once', () => {
  let minute = 0
  const timer = new SleepTimer(() => minute * 60_000)
  const dueAt = (now: number, playing: boolean) => {
    minute = now
    return timer.isDue(playing, true)
  }
  timer.set(15)
  expect([dueAt(0, true), dueAt(10, false), dueAt(60, true)]).toEqual([false, false, false])
  expect(timer.minutesLeft).toBe(5)
  expect([dueAt(64, true), dueAt(65, true), dueAt(66, true)]).toEqual([false, true, false])
})
