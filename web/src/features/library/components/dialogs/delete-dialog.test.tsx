import { screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { refreshLibrary } from '@/lib/library-key'
import { aFile, aFolder, aWork } from '@/testing/fixtures'
import { chooseAction } from '@/testing/menu'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

test('the question counts the files that a folder has now, not those that its card had', async () => {
  server.use(
    answer('GET /api/trash', { items: [], total: 0, page: 1, per_page: 1, days: 0 }),
    answer('GET /api/folders', ({ query }) => [
      aFolder(5, 'Box', { total_count: query.has('ids') ? 2 : 0 }),
    ]),
  )
  const { user } = renderApp('/library')
  await chooseAction(user, 'Box', 'Delete')
  const question = within(await screen.findByRole('dialog'))
  expect(await question.findByText(/2 files/)).toHaveTextContent('for good')
})

test('a film is deleted with the files that it has now, not with those that have left it', async () => {
  const sent = vi.fn()
  let ids = [1, 2]
  server.use(
    answer('GET /api/works/{id}', () =>
      aWork(1, { play: aFile(1), files: ids.map((id) => aFile(id)) }),
    ),
    answer('POST /api/files/batch-delete', ({ body }) => {
      sent(body)
      return { message: '', deleted: 3, missing: [], ids }
    }),
  )
  const { user, client } = renderApp('/films/1')
  await chooseAction(user, 'Work 1', 'Delete')
  await screen.findByText(/2 files/)
  ids = [1, 3, 4]
  void refreshLibrary(client)
  await screen.findByText(/3 files/)
  await user.click(screen.getByRole('button', { name: 'Move to trash' }))
  await waitFor(() => expect(sent.mock.calls).toMatchObject([[{ ids }]]))
})

test('the card of a series is deleted with the episodes that it has now, and their subtitles', async () => {
  const counts = { episodes: 3, seasons: 1, watched: 0, at_home_episodes: 0, kept: false }
  const files = { cover: aFile(1), next: null, file_ids: [1, 2, 3] }
  const series = { key: 'pier', work_id: 1, name: 'Pier', ...counts, ...files }
  server.use(answer('GET /api/series', () => [series]))
  const { user, client } = renderApp('/library')
  await chooseAction(user, series.name, 'Delete')
  await screen.findByText(/3 files/)
  series.file_ids.pop()
  void refreshLibrary(client)
  expect(await screen.findByText(/2 files/)).toHaveTextContent(/subtitles.* are deleted too/)
})
