import { http, HttpResponse, type HttpResponseResolver } from 'msw'
import { setupServer } from 'msw/node'
import type { Operations } from '@/lib/api.gen'
import type { Answer, Operation } from '@/lib/request'
import { routeOf, statusOfSuccess } from './contract'
import { FakeNews } from './fake-news'
import { aBot, aKeepList, aList, aNode, aTicket, aUser, lookupsOff, tokens } from './fixtures'

export const server = setupServer(
  answer('GET /api/auth/me', aUser),
  answer('POST /api/auth/refresh', tokens),
  answer('GET /api/auth/bot-info', aBot),
  answer('GET /api/profiles', []),
  answer('PUT /api/auth/lock', { locked: false }),
  answer('GET /api/cluster', [aNode]),
  answer('GET /api/trash', { items: [], total: 0, page: 1, per_page: 1, days: 30 }),
  answer('GET /api/folders', []),
  answer('GET /api/files', aList([])),
  answer('GET /api/series', []),
  answer('GET /api/works', { works: [], next_cursor: null }),
  answer('GET /api/works/filters', { genres: [], years: [] }),
  answer('GET /api/works/unrated', { films: 0, series: 0 }),
  answer('GET /api/lists', { lists: [] }),
  answer('GET /api/lists/{id}', {
    id: 1,
    kind: 'watch_later',
    name: 'Watch later',
    count: 0,
    keep_id: null,
    items: [],
    next_cursor: null,
  }),
  answer('GET /api/admin/checklist', { dismissed: true, steps: [] }),
  answer('PATCH /api/admin/checklist', { dismissed: true, steps: [] }),
  answer('GET /api/keeps', aKeepList([])),
  answer('GET /api/channels', { channels: [], candidates: [] }),
  answer('GET /api/storage-channel', { channel_lost: false }),
  answer('GET /api/last-copies', { files: 0, bytes: 0, in_trash: 0 }),
  answer('GET /api/lost-files', { files: [], total: 0, page: 1, per_page: 20 }),
  answer('GET /api/tidy', { groups: [], total: 0 }),
  answer('GET /api/lookups', lookupsOff),
  answer('GET /api/app', { available: false, version: '', version_code: 0 }),
  answer('GET /api/progress/from-nfo', { count: 0 }),
  answer('GET /api/bot-folder', {
    folder_id: null,
    name: null,
    owner_name: null,
    unavailable: false,
  }),
  answer('GET /api/tv/browse', {
    continue_watching: [],
    next_up: [],
    recent: [],
    folders: [],
    rev: 1,
  }),
  answer('POST /api/files/{id}/prepare', { message: 'Preparing.' }),
  answer('POST /api/files/{id}/ticket', aTicket),
  http.post('*/api/files/:id/playing', () => new HttpResponse(null, { status: 204 })),
  answer('GET /api/files/{id}/tracks', { video: [], audio: [], chapters: [], skips: [] }),
  http.patch('/api/files/:id/tracks', () => new HttpResponse(null, { status: 204 })),
  // Without a plan, the player tries the file.
  failing('GET /api/files/{id}/playback-plan', 500, 'internal'),
  answer('GET /api/files/{id}/cached', { size: 1_000, ranges: [], telegram: true, rate: 0 }),
  answer('GET /api/files/{id}/keyframes', { times: [], offsets: [] }),
  answer('GET /api/connection', { telegram: true }),
  answer('GET /api/files/{id}/subtitles', []),
  answer('GET /api/files/{id}/next', null),
  answer('GET /api/files/{id}/versions', { versions: [] }),
  answer('GET /api/playback-settings', {
    autoplay: true,
    skip_intros: false,
    can_change_autoplay: true,
  }),
  answer('GET /api/uploads', { max_size: 2_097_152_000, uploads: [] }),
  answer('GET /health', { status: 'healthy' }),
  http.get('/api/events', () => new FakeNews().answer),
)

/** A handler that answers a call of the contract, with the contract's type. */
export function answer<K extends Operation>(
  operation: K,
  body: Answer<K> | ((request: Asked<K>) => Answer<K>),
  status = statusOfSuccess(...partsOf(operation)),
) {
  return on(operation, async ({ request, params }) => {
    const given = typeof body === 'function' ? await asked<K>(request, params) : undefined
    const value = given === undefined ? body : (body as (request: Asked<K>) => Answer<K>)(given)
    return HttpResponse.json(value as object, { status })
  })
}

/** A handler that fails as the contract says. */
export function failing(
  operation: Operation,
  status: number,
  code: string,
  headers?: Record<string, string>,
) {
  return on(operation, () => failure(status, code, undefined, headers))
}

/** The server's answer for an error. */
export function failure(
  status: number,
  code: string,
  detail = `It is ${code}.`,
  headers?: Record<string, string>,
): Response {
  return HttpResponse.json({ detail, code, request_id: 'r-1' }, { status, headers })
}

/** A handler that nobody answers for: the server is away. */
export function unreachable(operation: Operation) {
  return on(operation, () => {
    throw HttpResponse.error()
  })
}

/** A handler that never answers. */
export function hanging(operation: Operation) {
  return on(operation, () => new Promise(() => undefined))
}

interface Asked<K extends Operation> {
  path: Record<string, string>
  query: URLSearchParams
  body: Operations[K]['body']
}

async function asked<K extends Operation>(request: Request, params: object): Promise<Asked<K>> {
  const text = await request.text()
  return {
    path: params as Record<string, string>,
    query: new URL(request.url).searchParams,
    body: (text === '' ? undefined : JSON.parse(text)) as Operations[K]['body'],
  }
}

function partsOf(operation: Operation) {
  return operation.split(' ') as [method: string, path: string]
}

function on(operation: Operation, resolver: HttpResponseResolver) {
  const [method, path] = partsOf(operation)
  const verb = method.toLowerCase() as 'get'
  // The handler for /api/works/{id} must not answer for /api/works/filters.
  return http[verb](path.replaceAll(/\{(\w+)\}/g, ':$1'), (info) =>
    routeOf(method, new URL(info.request.url).pathname) === path ? resolver(info) : undefined,
  )
}
