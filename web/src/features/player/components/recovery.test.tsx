import { act, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, test, vi } from 'vitest'
import { nodes } from '@/lib/nodes'
import { toasts } from '@/components/ui/toast'
import { aFile, aList, tokens } from '@/testing/fixtures'
import { fakeTextTracks, open, progressKept, saved, stream } from '@/testing/player'
import { renderApp } from '@/testing/render-app'
import { answer, failing, failure, hanging, server, unreachable } from '@/testing/server'

vi.mock('../api/ticket', () => ({
  keepTicket: async (_id: number, _signal: AbortSignal, keep: (ticket: string) => void) => {
    await Promise.resolve()
    keep('tpt1.a.b')
  },
}))

const heading = (name: string) => screen.findByRole('heading', { name })

test('a place that could not be told is told when the server is back', async () => {
  const { media, play, pause } = await open(aFile(1))
  const failed = vi.fn(() => HttpResponse.error())
  server.use(http.put('*/api/files/:id/progress', failed))
  play()
  media.currentTime = 33
  pause()
  await waitFor(() => expect(failed).toHaveBeenCalled())
  expect(saved).toEqual([])
  server.use(progressKept())
  await waitFor(() => expect(saved).toHaveLength(1))
  expect(saved[0]).toMatchObject({ position: 33 })
})

test('cannot decode: says so, offers the download, and stays', async () => {
  server.use(stream(206))
  const { load, breaks } = await open(aFile(1))
  breaks(4)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  breaks(4)
  await heading('This browser cannot play this file')
  expect(screen.getByRole('link', { name: 'Download' })).toHaveAttribute('href', '/api/download/1')
  expect(screen.getByRole('button', { name: 'Try again' })).toBeInTheDocument()
})

test.each([
  [404, 'not_found'],
  [403, 'forbidden'],
])('a report that gets %i %s stops the film, with the reason', async (status, code) => {
  server.use(failing('POST /api/files/{id}/playing', status, code))
  const { media, play } = await open(aFile(1))
  play()
  expect(await screen.findByText(`It is ${code}.`)).toBeInTheDocument()
  expect(media).not.toHaveAttribute('src')
})

test('stored copy gone', async () => {
  server.use(stream(410))
  const { breaks } = await open(aFile(1))
  breaks(4)
  await heading('The stored copy of this file is gone')
})

test.each([
  [410, 'file_missing', 'The post of this file is gone'],
  [503, 'channel_unavailable', 'TelePlay cannot read the channel of this file'],
])('an attached file that gets %i %s', async (status, code, title) => {
  server.use(failing('GET /api/stream/{id}', status, code))
  const { breaks } = await open(aFile(1, { attached: true }))
  breaks(4)
  await heading(title)
})

test('a server that is away and comes back: plays on at the same place by itself', async () => {
  const { media, load, started, play, at, breaks, opens } = await open(aFile(1))
  play()
  at(77)
  server.use(http.get('/api/stream/:id', () => HttpResponse.error()))
  breaks(2)
  expect(
    await screen.findByText('Can’t reach TelePlay. Your film will resume automatically.'),
  ).toBeInTheDocument()
  expect(screen.getByRole('button', { name: 'Pause' })).toBeInTheDocument()
  expect(load).not.toHaveBeenCalled()
  started.mockClear()
  server.use(stream(206))
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  expect(started).toHaveBeenCalledTimes(1)
  opens()
  expect(media.currentTime).toBe(77)
  expect(screen.queryByText(/Can’t reach TelePlay/)).toBeNull()
})

test('a film that was paused stays so', async () => {
  const { load, started, play, pause, breaks } = await open(aFile(1))
  play()
  pause()
  started.mockClear()
  server.use(stream(206))
  breaks(2)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  expect(started).not.toHaveBeenCalled()
})

test('asks where it failed, and not the cache', async () => {
  const asked: (string | null)[] = []
  server.use(
    http.get('/api/stream/:id', ({ request }) => {
      asked.push(request.headers.get('Range'), request.cache)
      return new HttpResponse(null, { status: 206 })
    }),
  )
  const { play, at, load, breaks } = await open(aFile(1, { file_size: 1_000 }))
  play()
  at(300)
  breaks(2)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  expect(asked).toEqual(['bytes=500-500', 'no-store'])
})

test.each(['Telegram limits the number of requests', 'This node is busy'])(
  'says: %s',
  async (cause) => {
    const detail = `${cause}. Try again later.`
    server.use(http.get('/api/stream/:id', () => failure(503, 'upstream_busy', detail)))
    const { play, breaks } = await open(aFile(1))
    play()
    breaks(2)
    expect(
      await screen.findByText(`${cause}. Your film will resume automatically.`),
    ).toBeInTheDocument()
  },
)

test.each([
  ['flood_wait', 'Telegram asks us to slow down'],
  ['telegram', 'Telegram does not answer'],
])('says why the node holds its request: %s', async (cause, words) => {
  const held = () => new HttpResponse(null, { status: 204, headers: { 'Held-For': cause } })
  server.use(http.post('*/api/files/:id/playing', held))
  const { media, load, play } = await open(aFile(1))
  play()
  act(() => void media.dispatchEvent(new Event('waiting')))
  expect(
    await screen.findByText(`${words}. Your film will resume automatically.`),
  ).toBeInTheDocument()
  expect(load).not.toHaveBeenCalled()
})

test('a seek and a pause while the film is away hold', async () => {
  const { media, load, started, play, at, breaks, opens, user } = await open(aFile(1))
  play()
  at(77)
  server.use(stream(503))
  breaks(2)
  await screen.findByText(/TelePlay has a problem/)
  await user.keyboard('5k')
  expect(screen.getByRole('slider', { name: 'Seek' })).toHaveValue('300')
  started.mockClear()
  server.use(stream(206))
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  expect(started).not.toHaveBeenCalled()
  opens()
  expect(media.currentTime).toBe(300)
})

test('leaving while the film is away keeps the place', async () => {
  const { load, play, at, breaks, user } = await open(aFile(1))
  server.use(hanging('GET /api/folders'), hanging('GET /api/files'))
  play()
  at(77)
  server.use(stream(206))
  breaks(2)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  await user.click(screen.getByRole('link', { name: 'Back to the library' }))
  await waitFor(() => expect(saved).toHaveLength(1))
  expect(saved[0]).toMatchObject({ position: 77 })
})

test('the login ended under a film: it is renewed, and the film plays on', async () => {
  const { load, started, play, breaks } = await open(aFile(1))
  play()
  let fresh = false
  const refresh = vi.fn(() => {
    fresh = true
    return tokens
  })
  server.use(
    http.get('/api/stream/:id', () => new HttpResponse(null, { status: fresh ? 206 : 401 })),
    answer('POST /api/auth/refresh', refresh),
  )
  started.mockClear()
  breaks(2)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  expect(refresh).toHaveBeenCalledTimes(1)
  expect(started).toHaveBeenCalledTimes(1)
})

test('another node gets the film’s ticket, for it gets no cookies', async () => {
  const other = 'http://10.0.0.2:8000'
  server.use(http.all(`${other}/*`, () => new Promise(() => undefined)))
  const { media, fire, opens, play, at } = await open(aFile(1))
  play()
  opens()
  at(77)
  act(() => nodes.be(other))
  expect(media).toHaveAttribute('src', '/api/stream/1')
  fire('waiting')
  expect(media).toHaveAttribute('src', `${other}/api/stream/1?ticket=tpt1.a.b#t=77`)
  opens()
  expect(media.currentTime).toBe(77)
})

test.each(['plays on', 'is paused'])(
  'no node answers: a film that %s says so, until one is back',
  async (how) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'], shouldAdvanceTime: true })
    const { play, pause, at } = await open(aFile(1))
    play()
    at(77)
    server.use(unreachable('GET /health'))
    act(() => void vi.advanceTimersByTime(1_000))
    expect(await screen.findByText(/^Can’t reach TelePlay\. Your film/)).toBeInTheDocument()
    if (how === 'is paused') pause()
    expect(screen.queryByText(/will resume/) !== null).toBe(how === 'plays on')
    server.use(answer('GET /health', { status: 'healthy' }))
    act(() => void vi.advanceTimersByTime(1_000))
    await waitFor(() => expect(screen.queryByText(/Can’t reach TelePlay/)).toBeNull())
    vi.useRealTimers()
  },
)

/** The server has the first tenth of a file of 1,000 bytes. */
const firstTenth = (more = {}) =>
  answer('GET /api/files/{id}/cached', {
    ...{ size: 1_000, ranges: [{ start: 0, end: 100 }], telegram: true, rate: 0 },
    ...more,
  })

test('a cached first byte does not put the blame on the decoder', async () => {
  server.use(
    firstTenth(),
    http.get('/api/stream/:id', ({ request }) =>
      /^bytes=\d\d?-/.test(request.headers.get('Range') ?? '')
        ? new HttpResponse(null, { status: 206 })
        : failure(504, 'upstream_timeout'),
    ),
  )
  const { load, breaks } = await open(aFile(1, { file_size: 1_000 }))
  breaks(4)
  await screen.findByText('Telegram does not answer. Your film will resume automatically.')
  expect(load).not.toHaveBeenCalled()
})

test('without Telegram, the player says so and marks what is at home', async () => {
  server.use(firstTenth({ telegram: false }))
  const { play, opens, breaks } = await open(aFile(1, { file_size: 1_000 }))
  play()
  opens()
  const marks = await screen.findByRole('img', { name: '10 % of this film is at home' })
  expect(marks.firstChild).toHaveStyle({ left: '0%', width: '10%' })
  breaks(2)
  await screen.findByText(/^TelePlay can’t reach Telegram\..*marked under the timeline/)
})

test('a slow line: the player names the wait, pauses for it, and offers to keep the film', async () => {
  server.use(firstTenth({ rate: 1 }))
  const { play, opens, at, fire, user } = await open(aFile(1, { file_size: 1_000 }))
  play()
  opens()
  at(60)
  fire('waiting')
  await screen.findByText('Wait 9:45 to watch it without stops.')
  await user.click(screen.getByRole('button', { name: 'Wait' }))
  await screen.findByText(/^It continues in \d+:\d\d, and then plays without stops\.$/)
  expect(screen.getByRole('button', { name: 'Play' })).toBeInTheDocument()
  expect(screen.getByRole('button', { name: 'Keep at home' })).toBeInTheDocument()
})

test('a slide show waits for the end of an outage', async () => {
  const photos = answer('GET /api/files/{id}', ({ path }) =>
    aFile(Number(path.id), { file_type: 'image' }),
  )
  server.use(photos, answer('GET /api/files', { ...aList([]), ids: [1, 2] }))
  const { user, client } = renderApp('/watch/1')
  await screen.findByText('1 of 2')
  await user.click(screen.getByRole('button', { name: 'Slide show' }))
  server.use(unreachable('GET /api/files/{id}'))
  await user.keyboard('n')
  await screen.findByText(/Reconnecting/)
  server.use(photos)
  await client.invalidateQueries({ queryKey: ['file'] })
  await screen.findByRole('img', { name: 'Film 2.mp4' })
  expect(screen.getByRole('button', { name: 'Stop the slide show' })).toBeVisible()
})

test('subtitles that cannot be read are not shown as on', async () => {
  const url = '/api/subtitles/2'
  server.use(
    answer('GET /api/files/{id}/subtitles', [
      { id: 2, label: 'English', language: 'en', forced: false, url },
    ]),
    http.get(url, () => new HttpResponse(null, { status: 404 })),
  )
  fakeTextTracks()
  const { user } = await open(aFile(1))
  await user.click(await screen.findByRole('button', { name: 'Subtitles' }))
  await user.click(screen.getByRole('menuitemradio', { name: 'English' }))
  await waitFor(() => expect(toasts.get()).toMatchObject([{ failure: true }]))
  await user.click(screen.getByRole('button', { name: 'Subtitles' }))
  expect(screen.getByRole('menuitemradio', { name: 'Off' })).toBeChecked()
})
