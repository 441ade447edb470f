import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import type { ReactNode } from 'react'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { copyText } from '@/lib/copy-text'
import { aFile } from '@/testing/fixtures'
import { answer, failing, server } from '@/testing/server'
import { AddLinkDialog } from './link-dialogs'
import { LinkList } from './link-list'

vi.mock('@/lib/copy-text')

const link = (id: number): Schemas['Link'] => ({
  id,
  name: 'Beach.jpg',
  url: `http://films.test/api/public/${id}`,
  file_id: 1,
  folder_id: null,
  created_at: '2026-07-01T12:00:00Z',
  expires_at: '2027-07-01T12:00:00Z',
  has_password: true,
  with_location: true,
})

function open(page: ReactNode, links: Schemas['Link'][]) {
  const sent: unknown[] = []
  server.use(
    answer('GET /api/links', () => links),
    answer('PATCH /api/links/{id}', ({ body }) => link(sent.push(body))),
    answer(
      'POST /api/links',
      ({ body }) => {
        links.push(link(sent.push(body)))
        return link(sent.length)
      },
      201,
    ),
  )
  render(<QueryClientProvider client={new QueryClient()}>{page}</QueryClientProvider>)
  const user = userEvent.setup()
  const press = async (name: string | RegExp) =>
    user.click(await screen.findByRole('button', { name }))
  return { sent, user, press }
}

test('a change sends only what was changed, and can remove the password', async () => {
  const { sent, user, press } = open(<LinkList />, [link(1)])
  const changes = [
    () => user.type(screen.getByLabelText(/New password/), 'new'),
    () => press('Remove the password'),
    () => press('1 day'),
    () => press('Without location'),
  ]
  for (const change of changes) {
    await press(/^Change the link/)
    await change()
    await press('Save')
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  }
  expect(sent).toEqual([
    { password: 'new' },
    { password: '' },
    { expires_in: 86_400 },
    { with_location: false },
  ])
})

test('the same terms make one link, which has no location', async () => {
  const dialog = <AddLinkDialog item={{ type: 'file', file: aFile(1) }} onClose={vi.fn()} />
  const { sent, user, press } = open(dialog, [])
  await user.dblClick(screen.getByRole('button', { name: 'Create link' }))
  await press('Copy link')
  expect(copyText).toHaveBeenCalledWith(link(1).url)
  await press('With location')
  await press('Create link')
  await screen.findByText(/public\/2/)
  expect(sent).toEqual([
    { file_id: 1, expires_in: 7 * 86_400 },
    { file_id: 1, expires_in: 7 * 86_400, with_location: true },
  ])
})

test('the rows of two links to one file have their addresses', async () => {
  open(<LinkList />, [link(1), link(2)])
  const rows = await screen.findAllByRole('listitem')
  expect(rows[0]).toHaveTextContent(/with location.*public\/1/)
  expect(rows[1]).toHaveTextContent(/Created.*public\/2/)
})

test('the link of a file in the trash does not say that it works', async () => {
  open(<LinkList />, [{ ...link(1), in_trash: true }])
  const row = await screen.findByRole('listitem')
  expect(row).toHaveTextContent('Does not open while it is in the trash')
  expect(row).not.toHaveTextContent('Works until')
})

test('a link that another device has revoked leaves the list', async () => {
  const links = [link(1)]
  const { press } = open(<LinkList />, links)
  server.use(failing('DELETE /api/links/{id}', 404, 'not_found'))
  await screen.findByRole('listitem')
  links.pop()
  await press(/^Revoke/)
  expect(await screen.findByText('No public links')).toBeVisible()
})

test('the dialog of the last link stays if another device revokes it, and says so', async () => {
  const links = [link(1)]
  const { press } = open(<LinkList />, links)
  server.use(failing('PATCH /api/links/{id}', 404, 'not_found'))
  await press(/^Change the link/)
  links.pop()
  await press('Save')
  await screen.findByText('No public links')
  await waitFor(() => expect(screen.getByRole('dialog')).toHaveTextContent('not here any more'))
})

test('the open list shows a link from another device', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'], shouldAdvanceTime: true })
  onTestFinished(() => {
    vi.useRealTimers()
  })
  const links = [link(1)]
  open(<LinkList />, links)
  await screen.findByText('Beach.jpg')
  links.push({ ...link(2), name: 'Hill.jpg' })
  vi.advanceTimersByTime(5_000)
  expect(await screen.findByText('Hill.jpg')).toBeVisible()
})
