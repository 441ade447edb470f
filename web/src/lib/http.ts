import { hasCode, isSignedOut, unreachable } from './api-error'
import { preferences } from './preferences'
import {
  type Answer,
  ask,
  type Asked,
  type Input,
  type Operation,
  send,
  type Terms,
} from './request'
import { renewSession, reopenLogin } from './session'

/** Any longer and a server counts as one that does not answer; it holds a stream's first byte for about 30 s. */
const PROBE_WITHIN = 35_000

/**
 * Calls the API for somebody who is logged in: a 401 is met by one renewal of the
 * session and one more try. Throws ApiError and shows nothing.
 */
export function call<K extends Operation>(operation: K, input: Input<K>): Promise<Answer<K>> {
  return renewing(() => send(operation, input))
}

/**
 * Asks for one byte of what an element or the browser itself could not read, as `call`
 * does. Elements do not tell why they fail; this throws why, and returns when there is
 * no reason left.
 */
export async function probe(
  path: string,
  signal?: AbortSignal,
  byte = 0,
  within = PROBE_WITHIN,
): Promise<void> {
  const headers = { Range: `bytes=${byte}-${byte}` }
  const response = await renewing(() =>
    // The browser would answer from its cache for a server that is gone.
    ask(path, { headers, cache: 'no-store', signal }, { within }),
  )
  response.body?.cancel().catch(() => undefined)
}

/**
 * Does what `probe` does for all bytes of a picture: a node may have only its beginning. The browser
 * answers from its cache only if it has got the whole picture.
 */
export async function probeAll(path: string): Promise<void> {
  const response = await renewing(() => ask(path, {}, {}))
  let got = 0
  try {
    await readPieces(response, ({ length }) => (got += length))
  } catch {
    await probe(path, undefined, got)
    throw unreachable()
  }
}

/** Passes on each piece of an answer as it arrives. */
export async function readPieces(response: Response, take: (piece: Uint8Array) => unknown) {
  const body = response.body?.getReader()
  for (let piece = await body?.read(); piece?.value; piece = await body?.read()) take(piece.value)
}

/** Asks for what is no JSON, as `call` does: a picture, or the news. */
export function read(path: string, signal: AbortSignal): Promise<Response> {
  return renewing(() => ask(path, { signal }))
}

/** Sends a request with headers or a body of its own, as `call` does. */
export function request(path: string, init: Asked, terms: Terms): Promise<Response> {
  return renewing(() => ask(path, init, terms))
}

async function renewing<T>(send: () => Promise<T>): Promise<T> {
  const { viewer } = preferences.get()
  const again = () => {
    // A request of one viewer is not repeated for another.
    if (viewer !== undefined && viewer !== preferences.get().viewer) throw unreachable()
    return send()
  }
  return send()
    .catch(async (error: unknown) => {
      if (!isSignedOut(error)) throw error
      await renewSession()
      return again()
    })
    .catch(async (error: unknown) => {
      if (!hasCode(error, 'login_locked') || !(await reopenLogin())) throw error
      return again()
    })
}
