import { createParser } from 'eventsource-parser'
import type { Schemas } from './api.gen'
import { ApiError, isSignedOut, restOf } from './api-error'
import { translateAnswer } from './language/answers'
import { retryPause } from './pause'
import { poll, type PollOptions } from './polling'

/** News by kind, as the contract's /api/events has them. */
export interface LiveEvents {
  file: Schemas['FileEvent']
  folder: Schemas['FolderEvent']
  list: Schemas['ListEvent']
  progress: Schemas['Progress']
  session: Schemas['SessionEvent']
  /** Something may have been missed: read everything anew. */
  resync: Record<string, never>
  /** Polling has found a change in the library. It does not know which. */
  changed: Record<string, never>
}

export interface LiveOptions {
  /** Asks for the stream. An EventSource could only ask with cookies, which other nodes do not get. */
  listen: (signal: AbortSignal) => Promise<Response>
  /** Is polled while a proxy holds the stream back. */
  revision: PollOptions['revision']
  onEvent: <K extends keyof LiveEvents>(kind: K, data: LiveEvents[K]) => void
  /** True when the stream is open or polling works; trying goes on by itself. */
  onConnected: (connected: boolean) => void
  /** Why the server refused the stream; undefined = it did not. */
  onRefused: (why: unknown) => void
}

const kinds: readonly string[] = ['file', 'folder', 'list', 'progress', 'session', 'resync']

/** The server says something each 15 s; a stream that is silent for so long is dead. */
const SILENT_FOR = 40_000

/** The server greets at once. If the greeting takes longer, a proxy holds the stream back. */
const GREETED_WITHIN = 5_000

/** While the app polls, it tries the stream again after this time. */
const HELD_PAUSE = 30_000

/**
 * Listens for news until the returned function is called. Only a visible tab has a stream, because
 * browsers open no more than six connections to a server for all tabs together. Behind a proxy that
 * holds the stream back, it polls instead.
 */
export function openLive(options: LiveOptions): () => void {
  const { listen, revision, onEvent, onConnected, onRefused } = options
  let stream: AbortController | undefined
  let polling: AbortController | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let watchdog: ReturnType<typeof setTimeout> | undefined
  let tries = 0
  // A stream that opens late, or again, does not know what came before it.
  let missed = document.hidden

  function open() {
    close()
    // A tab opened behind others waits until somebody sees it.
    if (document.hidden) return
    const opened = (stream = new AbortController())
    watchdog = setTimeout(held, GREETED_WITHIN)
    void follow(opened.signal)
      .then(
        () => undefined,
        (error: unknown) => error,
      )
      .then((failure) => {
        if (opened.signal.aborted) return
        close()
        missed = true
        if (polling === undefined) onConnected(false)
        if (isSignedOut(failure)) return
        if (failure instanceof ApiError) onRefused(failure)
        const pause = polling === undefined ? retryPause(tries++) : HELD_PAUSE
        timer = setTimeout(open, Math.max(pause, restOf(failure)))
      })
  }

  async function follow(signal: AbortSignal) {
    const { body } = await listen(signal)
    if (signal.aborted || body === null) return
    const texts = body.pipeThrough(new TextDecoderStream()).getReader()
    const parser = createParser({
      onEvent: ({ event = '', data }) => {
        if (kinds.includes(event))
          onEvent(event as keyof LiveEvents, translateAnswer(JSON.parse(data) as never))
      },
    })
    for (let first = true; ; first = false) {
      const { done, value } = await texts.read()
      if (done) return
      signal.throwIfAborted()
      heard()
      // Headers prove nothing: some proxies pass them on and hold the rest back.
      if (first) greeted()
      parser.feed(value)
    }
  }

  function greeted() {
    stopPolling()
    tries = 0
    onConnected(true)
    onRefused(undefined)
    if (missed) onEvent('resync', {})
    missed = true
  }

  function held() {
    close()
    missed = true
    timer = setTimeout(open, HELD_PAUSE)
    if (polling !== undefined) return
    polling = new AbortController()
    const onChange = (first: boolean) => onEvent(first ? 'resync' : 'changed', {})
    void poll({ revision, onChange, onConnected }, polling.signal)
  }

  function stopPolling() {
    polling?.abort()
    polling = undefined
  }

  function heard() {
    clearTimeout(watchdog)
    watchdog = setTimeout(silent, SILENT_FOR)
  }

  function silent() {
    missed = true
    onConnected(false)
    open()
  }

  function close() {
    clearTimeout(timer)
    clearTimeout(watchdog)
    stream?.abort()
    stream = undefined
  }

  function onVisibility() {
    missed = true
    stopPolling()
    open()
  }

  document.addEventListener('visibilitychange', onVisibility)
  open()
  return () => {
    document.removeEventListener('visibilitychange', onVisibility)
    stopPolling()
    close()
  }
}
