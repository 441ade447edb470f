/**
 * Adds the functions that older browsers lack, down to Chrome 76. `npm run check-build` reports
 * what is missing here.
 */
export function addMissing(): void {
  for (const { prototype } of [Array, String])
    add(prototype, 'at', function (this: ArrayLike<unknown>, index: number) {
      return this[index < 0 ? this.length + index : index]
    })

  add(String.prototype, 'replaceAll', function (this: string, from: string | RegExp, to: string) {
    const all = typeof from === 'string' ? RegExp(from.replace(/[^\w\s]/g, '\\$&'), 'g') : from
    return this.replace(all, to)
  })

  add(Promise, 'any', (promises: Promise<unknown>[]) => {
    return new Promise((resolve, reject) => {
      let pending = promises.length
      const failed = () => {
        if (--pending === 0) reject(new Error('All promises were rejected'))
      }
      for (const promise of promises) void promise.then(resolve, failed)
    })
  })

  add(AbortSignal, 'timeout', (ms: number) => {
    const end = new AbortController()
    setTimeout(() => end.abort(), ms)
    return end.signal
  })

  add(AbortSignal, 'any', (signals: AbortSignal[]) => {
    const all = new AbortController()
    for (const one of signals) {
      if (one.aborted) all.abort()
      else one.addEventListener('abort', () => all.abort(), { once: true, signal: all.signal })
    }
    return all.signal
  })

  add(AbortSignal.prototype, 'throwIfAborted', function (this: AbortSignal) {
    if (this.aborted) throw new DOMException('aborted', 'AbortError')
  })

  if (!knowsSignal()) addSignal()

  // Chromium 77 refuses JSON requests with keepalive, and no test tells which versions do so.
  // Without the option, only a request is lost that is sent while the page closes.
  if (/Chrome\/[78]\d\./.test(navigator.userAgent)) {
    const send = fetch
    globalThis.fetch = (url, init) => send(url, { ...init, keepalive: false })
  }
}

function add(to: object, name: string, value: unknown): void {
  if (!(name in to)) Object.defineProperty(to, name, { value, configurable: true, writable: true })
}

/** Whether addEventListener reads the option `signal`. */
function knowsSignal(): boolean {
  let known = false
  const options = {
    get signal() {
      known = true
      return undefined
    },
  }
  new EventTarget().addEventListener('x', () => undefined, options)
  return known
}

/** Makes addEventListener remove the listener when the option `signal` is aborted. */
function addSignal(): void {
  const { prototype } = EventTarget
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its object
  const listen = prototype.addEventListener
  prototype.addEventListener = function (type, listener, options) {
    const signal = typeof options === 'object' ? options.signal : undefined
    if (signal?.aborted) return
    listen.call(this, type, listener, options)
    if (signal)
      listen.call(signal, 'abort', () => this.removeEventListener(type, listener, options))
  }
}
