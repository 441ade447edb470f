import { screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const findList = async () =>
  within(await screen.findByRole('region', { name: 'Finish setting up' }))

function serveList() {
  const said: Schemas['ChangeChecklist'] = {}
  const list = (): Schemas['Checklist'] => ({
    dismissed: said.dismissed ?? false,
    steps: [
      { name: 'recovery_key', done: said.key_saved ?? false },
      { name: 'films', done: true },
      { name: 'television', done: false },
    ],
  })
  server.use(
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/admin/checklist', list),
    answer('PATCH /api/admin/checklist', ({ body }) => (Object.assign(said, body), list())),
    answer('GET /api/admin/backup', {
      recovery_key: 'AAAAA-BBBBB',
      made_at: null,
      busy: false,
      problem: null,
      changing_key: false,
      nodes: [],
    }),
  )
}

test('one press saves the recovery key, and ticks it off', async () => {
  serveList()
  const saved: Blob[] = []
  Object.assign(URL, { createObjectURL: (blob: Blob) => (saved.push(blob), 'blob:key') })
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined)
  const { user } = renderApp('/')
  const list = await findList()
  expect(list.getByText(/^1 of 3 done/)).toBeInTheDocument()
  expect(list.getByRole('link')).toHaveAttribute('href', '/settings#devices')
  await user.click(list.getByRole('button', { name: 'Save the key' }))
  await list.findByText(/^2 of 3 done/)
  expect(await saved[0]?.text()).toBe('AAAAA-BBBBB\n')
})

test('the list can be dismissed, and that can be undone', async () => {
  serveList()
  const { user } = renderApp('/')
  await user.click((await findList()).getByRole('button', { name: 'Dismiss this list' }))
  await waitFor(() => expect(screen.queryByText('Finish setting up')).toBeNull())
  await user.click(await screen.findByRole('button', { name: 'Undo' }))
  await findList()
})
