import { act, render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { startOf } from '../core/playback'
import { player } from '../engine/player'
import { StepNote } from './notes'

test('the reason of a flawed step stays until the first picture', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const wait = () => act(() => void vi.advanceTimersByTime(8_000))
  const opened = { ...startOf(600, 0), opened: true }
  player.state.set(startOf(600, 0))
  render(<StepNote step={{ kind: 'direct', version: null, reason: 'Slow.', flawed: true }} />)
  wait()
  act(() => player.state.set(opened))
  wait()
  expect(screen.queryByText('Slow.')).not.toBeNull()
  act(() => player.state.set({ ...opened, waiting: false }))
  wait()
  vi.useRealTimers()
  expect(screen.queryByText('Slow.')).toBeNull()
})
