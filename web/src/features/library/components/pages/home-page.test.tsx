import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { http } from 'msw'
import { expect, test } from 'vitest'
import { aFile, aWork } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

test('a second viewing is in both rows, and leaves each before the server has answered', async () => {
  const dismissed: unknown[] = []
  server.use(
    answer('GET /api/tv/browse', {
      continue_watching: [aFile(1, { completed: true, last_pos: 150, start_at: 150 })],
      next_up: [aFile(2, { completed: true, last_pos: 600 })],
      recent: [],
      folders: [],
      rev: 1,
    }),
    http.post('/api/files/:id/dismiss', ({ params }) => {
      dismissed.push(params.id)
      return new Promise<never>(() => undefined)
    }),
  )
  const { user } = renderApp('/')
  const started = within(await screen.findByRole('region', { name: 'Continue watching' }))
  expect(started.getByRole('progressbar')).toHaveAttribute('aria-valuenow', '25')
  expect(started.getByRole('img', { name: 'Watched' })).toBeInTheDocument()

  for (const name of ['Continue watching', 'Next up']) {
    fireEvent.contextMenu(within(screen.getByRole('region', { name })).getByRole('link'))
    await user.click(await screen.findByRole('menuitem', { name: `Remove from ${name}` }))
    await waitFor(() => expect(screen.queryByRole('region', { name })).toBeNull())
  }
  await waitFor(() => expect(dismissed).toEqual(['1', '2']))
})

test('audiobooks have a row of their own', async () => {
  const works = [aWork(1, { kind: 'album' }), aWork(2, { kind: 'album', book: true })]
  server.use(
    answer('GET /api/works', ({ query }) => ({
      works: query.get('kind') === 'album' ? works : [],
      next_cursor: null,
    })),
  )
  renderApp('/')
  for (const [i, name] of ['New albums', 'New audiobooks'].entries()) {
    const row = within(await screen.findByRole('region', { name }))
    expect(row.getByRole('listitem')).toHaveTextContent(`Work ${i + 1}`)
  }
})
