import { screen, waitFor, within } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { FakeNews } from '@/testing/fake-news'
import { aFile, aFolder, aKeep, aList, aWork } from '@/testing/fixtures'
import { chooseAction } from '@/testing/menu'
import { renderApp } from '@/testing/render-app'
import { answer, hanging, server } from '@/testing/server'

// What the screens with works ask the server for, and when.

const link = (name: string) => screen.findByRole('link', { name })
const button = (name: string) => screen.findByRole('button', { name })
const listOf = (...works: Schemas['Work'][]) => ({ works, next_cursor: null })
const nothing = { continue_watching: [], next_up: [], recent: [], folders: [], rev: 1 }

function fileOf(id: number, work: number, more = {}) {
  const none = { year: null, season: null, episode: null, part: null, label: null }
  const place = { id: work, kind: 'film', title: 'Salt', role: 'version' } as const
  return aFile(id, { work: { ...place, ...none, backdrop_url: null }, ...more })
}

/** Returns a list to which the path and the query of each request are added. */
function record(): string[] {
  const asked: string[] = []
  server.events.on('request:start', ({ request }) => {
    const { pathname, search } = new URL(request.url)
    asked.push(pathname + search)
  })
  return asked
}
afterEach(() => server.events.removeAllListeners('request:start'))

test.each(['/', '/films', '/series', '/music', '/music?show=artists', '/music/work/1'])(
  '%s reads no list without a limit',
  async (address) => {
    const album = aWork(1, { kind: 'album' })
    server.use(answer('GET /api/works', listOf(album)), answer('GET /api/works/{id}', album))
    const asked = record()
    const { client } = renderApp(address)
    await screen.findAllByText(/^(Work 1|Unknown artist)$/)
    await waitFor(() => expect(client.isFetching()).toBe(0))
    const lists = asked.filter((one) =>
      /^\/api\/(folders|series|albums|files|works|tv\/browse)(\?|$)/.test(one),
    )
    // The total of a list of files counts all of them.
    const bounded = /^\/api\/(works|tv\/browse).*limit=/
    expect(lists.filter((one) => !bounded.test(one))).toEqual([])
  },
)

test.each(['first', 'second'])('during a %s viewing, Home reads only its rows', async (viewing) => {
  vi.spyOn(Date, 'now').mockReturnValue(Date.now()) // the player makes no pause
  let playing = fileOf(11, 1, { duration: 6_000, last_pos: 600, start_at: 600 })
  server.use(
    answer('GET /api/tv/browse', () => ({
      ...nothing,
      continue_watching: playing.start_at > 0 ? [playing] : [],
    })),
    answer('GET /api/works', ({ query }) =>
      query.get('kind') === 'film' ? listOf(aWork(1, { play: playing })) : listOf(),
    ),
    answer('GET /api/works/{id}', () => aWork(1, { play: playing, files: [playing] })),
  )
  const sinceStart = record()
  const { client } = renderApp('/')
  await link('Salt') // the title of the film, and not the name of its file
  await screen.findByText('1 h 30 min left')
  await waitFor(() => expect(FakeNews.opened).toHaveLength(1))
  const report = (position: number, ended = false) => {
    const [completed, start_at] = [ended || viewing === 'second', ended ? 0 : position]
    playing = { ...playing, last_pos: position, start_at, completed }
    const progress = { id: 1, user_id: 7, file_id: 11, duration: 6_000, updated_at: '' }
    FakeNews.latest.say('progress', { ...progress, position, completed, start_at })
  }
  await waitFor(() => expect(client.isFetching()).toBe(0))
  report(1_200)
  await screen.findByText('1 h 20 min left')
  await waitFor(() => expect(sinceStart).toContain('/api/files/11/prepare')) // once, after a rest
  await waitFor(() => expect(client.isFetching()).toBe(0))

  const asked = record()
  report(1_800)
  const poster = within(screen.getByRole('region', { name: 'New films' }))
  await waitFor(() =>
    expect(poster.getByRole('progressbar')).toHaveAttribute('aria-valuenow', '30'),
  )
  await waitFor(() => expect(client.isFetching()).toBe(0))
  expect(asked.filter((one) => /works|files|browse/.test(one))).toEqual([
    '/api/tv/browse?folder_limit=20',
  ])
  report(6_000, true)
  await waitFor(() => expect(screen.queryByText('Continue watching')).toBeNull())
})

test('a search shows works first, and then what is not named like them', async () => {
  server.use(
    answer(
      'GET /api/works',
      listOf(aWork(2, { kind: 'album', title: 'Sea Songs' }), aWork(1, { title: 'Salt Road' })),
    ),
    answer('GET /api/folders', [aFolder(5, 'Salt Road (2019)'), aFolder(6, 'Salt mine')]),
    answer('GET /api/files', ({ query }) =>
      aList([...(query.has('hide_works') ? [] : [fileOf(11, 1)]), fileOf(12, 2)]),
    ),
  )
  const { router } = renderApp('/search?q=salt')
  const cards = () => [...document.querySelectorAll('[data-card]')].map((one) => one.textContent)
  await waitFor(() => expect(cards()).toEqual(['Salt Road', 'Sea Songs', 'Salt mine', 'Film 12']))
  expect(screen.getByText('4 items')).toBeInTheDocument()
  router.history.push('/search?q=salt&view=list')
  await waitFor(() =>
    expect(cards()).toEqual(expect.arrayContaining(['Salt Road (2019)', 'Film 11.mp4'])),
  )
})

test('a filtered search has posters, counts all results, and leads to the later ones', async () => {
  server.use(
    answer('GET /api/works', ({ query }) =>
      query.has('cursor')
        ? listOf(aWork(2))
        : { works: [aWork(1)], next_cursor: 'c', total: 251, sections: [] },
    ),
    answer('GET /api/files', aList([aFile(12)])),
  )
  const asked = record()
  const { user } = renderApp('/search?q=star&watched=no&size=large&favourite=true&in=5')
  expect(await link('Work 1')).toHaveAttribute('href', '/films/1')
  await screen.findByText('252 items')
  const filters = { watched: '0', min_size: '1073741825', favorite: '1', folder_id: '5' }
  const searches = asked.filter((one) => one.includes('search=star'))
  expect(
    searches.map((one) => Object.fromEntries(new URL(one, location.href).searchParams)),
  ).toMatchObject([filters, filters])
  await user.click(await button('Show more'))
  await link('Work 2')
  expect(screen.queryByRole('button', { name: 'Show more' })).toBeNull()
})

test('a search names its true order, and lists files in an order that posters do not have', async () => {
  server.use(
    answer('GET /api/works', listOf(aWork(1))),
    answer('GET /api/files', aList([aFile(12)])),
  )
  const asked = record()
  const { user } = renderApp('/search?q=star&watched=no')
  await link('Work 1')
  await user.click(await button('Sort: Best match'))
  await user.click(await screen.findByText('Largest'))
  await waitFor(() => expect(asked.join()).toContain('sort=size'))
  expect(asked.find((one) => one.includes('sort=size'))).not.toContain('hide_works')
  expect(screen.queryByRole('link', { name: 'Work 1' })).toBeNull()
})

test('the view List has every file of a folder, also the subtitles', async () => {
  const asked = record()
  renderApp('/library?view=list')
  const lists = () => asked.filter((one) => one.startsWith('/api/files?'))
  await waitFor(() => expect(lists()).toHaveLength(1))
  expect(lists().join()).not.toContain('hide_')
})

test.each([
  ['grid', 'title'],
  ['list', 'name'],
])('in a %s, Name asks for the order by %s', async (view, sort) => {
  const asked = record()
  renderApp(`/library?sort=name&view=${view}`)
  await waitFor(() => expect(asked.join()).toContain(`sort=${sort}&order=asc`))
})

test('the server groups the artists, and each of them opens their albums', async () => {
  const of = (id: number, artist: string | null) => ({
    ...aWork(id, { kind: 'album', artist }),
    artist_albums: 2,
  })
  const albums = { '1975': [of(1, '1975'), of(2, '1975')], '': [of(3, null)] }
  server.use(
    answer('GET /api/works', ({ query }) =>
      query.get('group') === 'artist'
        ? listOf(of(1, '1975'), of(3, null))
        : listOf(...albums[query.get('artist') as keyof typeof albums]),
    ),
  )
  const { user, router } = renderApp('/music?show=artists')
  await screen.findByText('2 artists')
  await user.click(await link('1975'))
  expect(await link('Work 2')).toHaveAttribute('href', '/music/work/2')
  router.history.back()
  await user.click(await link('Unknown artist'))
  await link('Work 3')
})

test('an album with two discs has a list for each', async () => {
  const song = (id: number, disc: number) => {
    const file = fileOf(id, 1, {
      song: { title: `Song ${id}`, artist: null, album: 'A', disc, track: 1 },
    })
    return { ...file, work: file.work && { ...file.work, role: 'song' as const } }
  }
  server.use(
    answer('GET /api/works/{id}', aWork(1, { kind: 'album', files: [song(1, 1), song(2, 2)] })),
  )
  renderApp('/music/work/1')
  const second = within(await screen.findByRole('list', { name: 'Disc 2' }))
  expect(second.getByRole('listitem')).toHaveTextContent('Song 2')
})

test('"Move to" on Home offers no new folder before it knows the folders', async () => {
  server.use(
    answer('GET /api/tv/browse', { ...nothing, recent: [aFile(5)] }),
    hanging('GET /api/folders'),
  )
  const { user } = renderApp('/')
  await chooseAction(user, 'Film 5.mp4', 'Move to…')
  await user.type(screen.getByRole('textbox'), 'Films')
  expect(screen.queryByRole('button', { name: /“Films”/ })).toBeNull()
})

test('the poster of a film has commands of its file', async () => {
  let kept: unknown
  server.use(
    answer('GET /api/works', listOf(aWork(1, { play: fileOf(11, 1) }))),
    answer('POST /api/keeps', ({ body }) => {
      kept = body
      return aKeep(1)
    }),
  )
  const { user } = renderApp('/films')
  await user.click(await button('Actions for Work 1'))
  expect(screen.getByRole('menuitem', { name: 'Add to favourites' })).toBeInTheDocument()
  await user.click(screen.getByRole('menuitem', { name: 'Keep at home' }))
  await waitFor(() => expect(kept).toEqual({ file_id: 11, one_version: true }))
})

test('the poster of a series keeps it by the key that the server gives it', async () => {
  let kept: unknown
  server.use(
    answer('GET /api/works', listOf(aWork(9, { kind: 'series', series_key: 'Izk' }))),
    answer('POST /api/keeps', ({ body }) => {
      kept = body
      return aKeep(1)
    }),
  )
  await chooseAction(renderApp('/series').user, 'Work 9', 'Keep at home')
  await waitFor(() => expect(kept).toEqual({ series_key: 'Izk', one_version: true }))
})
