import { afterEach, expect, test, vi } from 'vitest'
import { fetchWithProgress } from './fetch-with-progress'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('a request may take any time while its bytes move, and ends when they stand still', async () => {
  vi.useFakeTimers()
  const upload = { onprogress: (event: { loaded: number }): unknown => event }
  const xhr = { upload, open: vi.fn(), send: vi.fn(), abort: vi.fn() }
  vi.stubGlobal('XMLHttpRequest', function () {
    return xhr
  })
  const onSent = vi.fn()
  const answer = fetchWithProgress(1_000, onSent)('/', { method: 'PUT' })
  for (let loaded = 1; loaded <= 10; loaded++) {
    vi.advanceTimersByTime(999)
    upload.onprogress({ loaded })
  }
  expect(onSent).toHaveBeenLastCalledWith(10)
  expect(xhr.abort).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1_000)
  expect(xhr.abort).toHaveBeenCalledOnce()
  await expect(answer).rejects.toThrow('no answer')
})
