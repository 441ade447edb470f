import type { Operations, Schemas } from './api.gen'
import { ApiError, unreachable } from './api-error'
import { heardTime } from './clock'
import { translateAnswer } from './language/answers'
import { t } from './language/translate'
import { HOME, nodes } from './nodes'

export type Operation = keyof Operations
export type Answer<K extends Operation> = Operations[K]['answer']

type Given<N extends string, T> = undefined extends T ? Partial<Record<N, T>> : Record<N, T>

/** What a call takes, by the contract, and how to send it. */
export type Input<K extends Operation> = Given<'path', Operations[K]['path']> &
  Given<'body', Operations[K]['body']> & {
    query?: Operations[K]['query']
    signal?: AbortSignal
    /** The page may be left before the answer comes. */
    keepalive?: boolean
  } & Terms

export interface Terms {
  /** It is for the page's own node, whose cookies it needs. */
  home?: boolean
  /** Milliseconds after which a node that says nothing counts as one that does not answer. */
  within?: number
  /** Sends the request instead of the browser's fetch. */
  fetch?: (url: string, init: Asked) => Promise<Response>
}

/** A node that owes an answer for so long is looked at. */
const LATE = 2_000

/** Sends a call, with the login of this page if it has one. Throws ApiError, and only that. */
export async function send<K extends Operation>(operation: K, input: Input<K>): Promise<Answer<K>> {
  const [method, template] = operation.split(' ') as [string, string]
  const body = input.body === undefined ? undefined : JSON.stringify(input.body)
  const init: Asked = {
    method,
    body,
    headers: body === undefined ? {} : { 'Content-Type': 'application/json' },
    signal: input.signal,
    keepalive: input.keepalive,
  }
  const response = await ask(fill(template, input.path) + search(input.query), init, input)
  return (await parsed(response)) as Answer<K>
}

export interface Asked extends RequestInit {
  headers?: Record<string, string>
}

/**
 * Asks the node that the app is with, and gives a good answer. When that node is gone, what
 * only reads is asked at the next one; of what writes nobody knows whether it was done.
 * Throws ApiError, and an abort of the caller's.
 */
export async function ask(path: string, init: Asked, terms: Terms = {}): Promise<Response> {
  const { signal, method = 'GET' } = init
  const node = terms.home ? HOME : nodes.here
  const ends = [
    signal,
    terms.home ? undefined : nodes.stay.signal,
    terms.within === undefined ? undefined : AbortSignal.timeout(terms.within),
  ]
  const late = setInterval(() => void nodes.look(), LATE)
  let response: Response | undefined
  try {
    response = await (terms.fetch ?? fetch)(node + path, {
      ...init,
      headers: { ...init.headers, ...nodes.login(node) },
      credentials: node === HOME ? 'same-origin' : 'omit',
      signal: AbortSignal.any(ends.filter((end) => end != null)),
    })
  } catch (cause) {
    if (signal?.aborted) throw cause
  } finally {
    clearInterval(late)
  }
  if (response !== undefined && node === HOME) heardTime(response.headers)
  if (response?.ok) return response
  // A proxy says 502 for a node that is gone.
  if ((response === undefined || response.status === 502) && !terms.home) {
    if (nodes.here === node) await nodes.look()
    if (nodes.here !== node && method === 'GET') return ask(path, init, terms)
  }
  throw response ? await failure(response) : unreachable()
}

/** The contract's path with its parameters in place. */
function fill(template: string, values: object | undefined): string {
  return template.replaceAll(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent(String((values as Record<string, unknown>)[name])),
  )
}

/** Returns the query of an address, without the values that are undefined. */
export function search(query: object | undefined): string {
  const pairs = Object.entries(query ?? {}).filter(([, value]) => value !== undefined)
  return pairs.length === 0 ? '' : `?${new URLSearchParams(pairs as [string, string][]).toString()}`
}

async function parsed(response: Response): Promise<unknown> {
  const text = await response.text().catch(() => {
    throw unreachable()
  })
  if (text === '') return undefined
  try {
    return translateAnswer<unknown>(JSON.parse(text))
  } catch {
    throw new ApiError(response.status, 'unreadable', t('the answer is no JSON'))
  }
}

async function failure(response: Response): Promise<ApiError> {
  const said = (await parsed(response).catch(() => undefined)) as
    Partial<Schemas['Error']> | undefined
  const after = Number(response.headers.get('Retry-After') ?? NaN)
  return new ApiError(
    response.status,
    said?.code ?? 'unknown',
    said?.detail ?? t('the server answered {number}', { number: response.status }),
    said?.request_id,
    Number.isFinite(after) ? after : undefined,
    said?.errors,
  )
}
