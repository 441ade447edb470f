import { act, screen, waitFor } from '@testing-library/react'
import { http } from 'msw'
import { expect, test, vi } from 'vitest'
import { refreshLibrary } from '@/lib/library-key'
import type { MediaFile } from '@/lib/media-file'
import { aFile, aWork } from '@/testing/fixtures'
import { chooseAction } from '@/testing/menu'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'
import { workQuery } from '../api/works'

type Place = NonNullable<MediaFile['work']>

function inWork(id: number, place: Partial<Place>) {
  const none = { season: null, episode: null, part: null, label: null, backdrop_url: null }
  const film = { id: 1, kind: 'film', title: 'Work 1', year: 2019, role: 'version' } as const
  return aFile(id, { favorite: true, work: { ...film, ...none, ...place } })
}

const versions = [inWork(1, {}), inWork(2, {})]
const episodes = [1, 1, 2].map((episode, i) =>
  inWork(i + 1, { kind: 'series', role: 'episode', season: 1, episode }),
)

function serve(files: MediaFile[]) {
  const sent = vi.fn()
  server.use(
    answer('GET /api/files', {
      files: files.slice(0, 1),
      total: 1,
      page: 1,
      per_page: 100,
      next_cursor: null,
    }),
    answer('GET /api/works/{id}', aWork(1, { kind: files[0]?.work?.kind, play: files[0], files })),
    answer('POST /api/files/batch-delete', ({ body }) => {
      sent(body)
      return { message: '', deleted: 1, missing: [], ids: [1] }
    }),
  )
  return sent
}

test.each([
  ['a film', versions],
  ['an episode', episodes],
])('the card of %s in Favourites is deleted with all its versions', async (_, files) => {
  const sent = serve(files)
  const { user } = renderApp('/favourites')
  await chooseAction(user, 'Film 1.mp4', 'Delete')
  await screen.findByText(/2 files/)
  await user.click(screen.getByRole('button', { name: 'Move to trash' }))
  await waitFor(() => expect(sent.mock.calls).toMatchObject([[{ ids: [1, 2] }]]))
})

test('an episode is one item, and is deleted with the versions that it has now', async () => {
  const sent = serve(episodes)
  const { user, client } = renderApp('/favourites')
  await chooseAction(user, 'Film 1.mp4', 'Delete')
  await screen.findByText(/2 files/)
  expect(screen.getByRole('dialog')).toHaveAccessibleName(/^Delete “\W*Film 1\W*”/)
  const files = [...episodes, inWork(4, { kind: 'series', role: 'episode', season: 1, episode: 1 })]
  server.use(answer('GET /api/works/{id}', aWork(1, { kind: 'series', files })))
  void refreshLibrary(client)
  await screen.findByText(/3 files/)
  await user.click(screen.getByRole('button', { name: 'Move to trash' }))
  await waitFor(() => expect(sent.mock.calls).toMatchObject([[{ ids: [1, 2, 4] }]]))
})

test('Select all takes all versions of a favourite that is not loaded yet', async () => {
  const sent = serve(versions)
  const others = Array.from({ length: 100 }, (_, i) => aFile(i + 10, { favorite: true }))
  const listed = [...others, ...versions.slice(0, 1)]
  const ids = listed.map(({ id }) => id)
  server.use(
    answer('GET /api/files', ({ query }) => {
      const page = Number(query.get('page') ?? 1)
      const files = listed.slice(100 * (page - 1), 100 * page)
      const list = { files, total: listed.length, page, per_page: 100, next_cursor: null }
      return query.has('fields') ? { ...list, files: [], ids } : list
    }),
  )
  const { user } = renderApp('/favourites')
  await screen.findByText('Film 10')
  await user.keyboard('{Control>}a{/Control}')
  await screen.findAllByText('101 selected')
  await user.keyboard('{Delete}')
  await screen.findByText(/102 files/)
  await user.click(screen.getByRole('button', { name: 'Move to trash' }))
  await waitFor(() => expect(sent.mock.calls).toMatchObject([[{ ids: [...ids, 2] }]]))
})

test.each(['/favourites?view=list', '/favourites?size=medium', '/recent'])(
  'a card in %s is only its file',
  async (address) => {
    const sent = serve(versions)
    const { user } = renderApp(address)
    await chooseAction(user, 'Film 1.mp4', 'Delete')
    await waitFor(() => expect(sent.mock.calls).toMatchObject([[{ ids: [1] }]]))
  },
)

test('Ctrl Z takes back a Delete that still waits for the versions', async () => {
  const files = episodes.slice(2)
  const sent = serve(files)
  let release: () => void = vi.fn()
  const released = new Promise<void>((resolve) => (release = resolve))
  server.use(http.get('*/api/works/1', () => released))
  const { user, client } = renderApp('/favourites')
  await chooseAction(user, 'Film 3.mp4', 'Delete')
  await user.keyboard('{Control>}z{/Control}')
  await act(async () => {
    release()
    await client.query(workQuery(1))
  })
  await user.tab()
  expect(client.getMutationCache().getAll()).toEqual([])
  expect(sent).not.toHaveBeenCalled()
})
