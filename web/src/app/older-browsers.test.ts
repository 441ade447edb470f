import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { addMissing } from './older-browsers'

// oxlint-disable-next-line typescript/unbound-method -- it is called with its object
const listen = EventTarget.prototype.addEventListener
const sent = vi.fn()

beforeAll(() => {
  vi.stubGlobal('navigator', { userAgent: 'Mozilla/5.0 Chrome/76.0.3809.146 TV Safari/537.36' })
  vi.stubGlobal('fetch', sent)
  vi.useFakeTimers()
  for (const [from, name] of [
    [Array.prototype, 'at'],
    [String.prototype, 'at'],
    [String.prototype, 'replaceAll'],
    [Promise, 'any'],
    [AbortSignal, 'timeout'],
    [AbortSignal, 'any'],
    [AbortSignal.prototype, 'throwIfAborted'],
  ] as const)
    Reflect.deleteProperty(from, name)
  // As a browser that does not know the option.
  EventTarget.prototype.addEventListener = function (type, listener, options) {
    const { once, capture } = typeof options === 'object' ? options : {}
    listen.call(this, type, listener, { once, capture })
  }
  addMissing()
})

afterAll(() => vi.useRealTimers())

test('requests go without keepalive', () => {
  void fetch('/progress', { method: 'PUT', keepalive: true })
  expect(sent.mock.calls).toEqual([['/progress', { method: 'PUT', keepalive: false }]])
})

test('at, replaceAll', () => {
  expect([[1, 2].at(0), [1, 2].at(-1), [1].at(1), 'ab'.at(-1)]).toEqual([1, 2, undefined, 'b'])
  expect('a.b.c'.replaceAll('.', '/')).toBe('a/b/c')
  expect('{a}{b}'.replaceAll(/\{(\w)\}/g, (_, name: string) => name)).toBe('ab')
})

test('Promise.any: the first that is fulfilled, or a rejection after all', async () => {
  const no = () => Promise.reject(new Error('no'))
  expect(await Promise.any([no(), Promise.resolve(1), Promise.resolve(2)])).toBe(1)
  await expect(Promise.any([no(), no()])).rejects.toThrow()
})

test('signals: the first of several, a time limit, the end of a listener', () => {
  const [a, b] = [new AbortController(), new AbortController()]
  const any = AbortSignal.any([a.signal, b.signal])
  const late = AbortSignal.timeout(100)
  const heard = vi.fn()
  const target = new EventTarget()
  target.addEventListener('x', heard, { signal: b.signal })
  target.dispatchEvent(new Event('x'))
  expect([any.aborted, late.aborted]).toEqual([false, false])
  b.abort()
  vi.advanceTimersByTime(100)
  target.dispatchEvent(new Event('x'))
  expect([any.aborted, late.aborted]).toEqual([true, true])
  expect(heard).toHaveBeenCalledTimes(1)
  expect(() => any.throwIfAborted()).toThrow()
  expect(AbortSignal.any([new AbortController().signal, a.signal, any]).aborted).toBe(true)
})
