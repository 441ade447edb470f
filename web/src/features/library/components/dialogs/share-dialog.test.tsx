import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render, screen, waitFor, within } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { http, HttpResponse } from 'msw'
import { expect, test, vi } from 'vitest'
import { toasts } from '@/components/ui/toast'
import { aFolder } from '@/testing/fixtures'
import { answer, server } from '@/testing/server'
import type { Share } from '../../api/shares'
import { ShareDialog } from './share-dialog'

/** Opens the dialog of the folder 2, which lies in "Family". Returns the buttons of Bob. */
async function open(shares: { above: Share[]; own: Share[] }) {
  const folder = aFolder(2, 'Papers', { parent_id: 1 })
  server.use(
    answer('GET /api/people', [{ id: 8, name: 'Bob' }]),
    answer('GET /api/folders', [aFolder(1, 'Family', { shared: true }), folder]),
    answer('GET /api/folders/{id}/shares', ({ path }) =>
      Number(path.id) === 1 ? shares.above : shares.own,
    ),
    answer('PUT /api/folders/{id}/shares', ({ body }) => (shares.own = body.shares)),
  )
  render(
    <QueryClientProvider client={new QueryClient()}>
      <ShareDialog folder={folder} onClose={vi.fn()} />
    </QueryClientProvider>,
  )
  return within(await screen.findByRole('group', { name: 'Bob' }))
}

test('a person who sees the folder above is not said to have no access', async () => {
  const bob = await open({ above: [{ user_id: 8, can_add: false }], own: [] })
  expect(bob.getByRole('button', { pressed: true })).toHaveTextContent(/As in .*Family/)
  expect(screen.getAllByRole('button', { name: 'No access' })).toHaveLength(1)
})

test('nobody is said to only watch where everybody can add', async () => {
  const own = [
    { user_id: null, can_add: true },
    { user_id: 8, can_add: false },
  ]
  const bob = await open({ above: [], own })
  expect(bob.getByRole('button', { pressed: true })).toHaveTextContent('Like everybody')
  expect(bob.queryByRole('button', { name: 'Can watch' })).toBeNull()
})

test('a share that would outlast the one above is shown, and can be ended', async () => {
  const shares = { above: [{ user_id: 8, can_add: true }], own: [{ user_id: 8, can_add: false }] }
  const bob = await open(shares)
  expect(bob.getByRole('button', { pressed: true })).toHaveTextContent(/Family.*can always watch/)
  await userEvent.click(bob.getByRole('button', { name: /^As in/, pressed: false }))
  await userEvent.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(shares.own).toEqual([]))
})

test('a share that another device has ended does not come back', async () => {
  const shares = { above: [], own: [{ user_id: null, can_add: false }] }
  const bob = await open(shares)
  shares.own = []
  await userEvent.click(bob.getByRole('button', { name: 'Can add' }))
  await userEvent.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(shares.own).toEqual([{ user_id: 8, can_add: true }]))
})

test('the share of a removed person is shown, and can be ended', async () => {
  const shares = { above: [], own: [{ user_id: 9, can_add: true }] }
  await open(shares)
  const removed = within(screen.getByRole('group', { name: 'A removed person' }))
  await userEvent.click(removed.getByRole('button', { name: 'No access' }))
  await userEvent.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(shares.own).toEqual([]))
})

test('a save that fails after its dialog was closed is reported', async () => {
  const bob = await open({ above: [], own: [{ user_id: 8, can_add: false }] })
  server.use(http.put('/api/folders/2/shares', () => (cleanup(), HttpResponse.error())))
  await userEvent.click(bob.getByRole('button', { name: 'No access' }))
  await userEvent.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(toasts.get()).toMatchObject([{ failure: true }]))
})
