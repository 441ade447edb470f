import { screen, waitFor, within } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, test } from 'vitest'
import { aFolder, aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, failing, server } from '@/testing/server'

const button = (name: string) => screen.findByRole('button', { name })
const languages = answer('GET /api/languages', {
  audio: [],
  subtitles: [],
  subtitle_mode: 'forced',
  default_subtitles: true,
  offered: [],
})
const folders = answer('GET /api/folders', [
  aFolder(1, 'Films'),
  aFolder(2, 'Cartoons', { parent_id: 1 }),
  aFolder(3, 'Family', { access: 'add', owner_name: 'Bob' }),
  aFolder(4, 'Photos', { access: 'view', owner_name: 'Bob' }),
])

test('Allow offers the own folders, and keeps the choice after a failure', async () => {
  let waiting = [{ id: 7, name: 'Carol', username: null, telegram_id: 99 }]
  let sent: unknown
  server.use(
    folders,
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/admin/users', { users: [], total: 0, page: 1, per_page: 100 }),
    answer('GET /api/admin/join-requests', () => waiting),
    failing('PUT /api/admin/join-requests/{id}', 404, 'not_found'),
  )
  const { user } = renderApp('/settings/people')
  await user.click(await button('Allow Carol'))
  const choose = async (name: string, right: string) =>
    user.click(within(await screen.findByRole('group', { name })).getByText(right))
  await choose('Films', 'Can watch')
  expect(screen.queryByRole('group', { name: /Family|Photos/ })).toBeNull()
  await user.type(screen.getByLabelText('Find a folder'), 'cart')
  await choose('Films / Cartoons', 'As in “Films”')
  await choose('Films / Cartoons', 'Can add')
  await user.click(await button('Allow'))
  await within(screen.getByRole('dialog')).findByRole('alert')

  server.use(
    answer(
      'PUT /api/admin/join-requests/{id}',
      ({ path, body }) => void ((sent = [path.id, body]), (waiting = [])),
      204,
    ),
  )
  await user.click(await button('Allow'))
  await waitFor(() => expect(screen.queryByText('Waiting to join')).toBeNull())
  expect(sent).toEqual(['7', { state: 'allowed', view_folder_ids: [1], add_folder_ids: [2] }])
})

test('a late answer for one person leaves the dialog of the next one open', async () => {
  let release: () => void = () => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  server.use(
    folders,
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/admin/users', { users: [], total: 0, page: 1, per_page: 100 }),
    answer('GET /api/admin/join-requests', [
      { id: 7, name: 'Carol', username: null, telegram_id: 99 },
      { id: 8, name: 'Dan', username: null, telegram_id: 100 },
    ]),
    http.put('/api/admin/join-requests/7', async () => {
      await released
      return new HttpResponse(null, { status: 204 })
    }),
  )
  const { user } = renderApp('/settings/people')
  await user.click(await button('Allow Carol'))
  await user.click(await button('Allow'))
  await user.click(await button('Cancel'))
  await user.click(await button('Allow Dan'))
  release()
  await screen.findByText('Carol may now use the library.')
  expect(screen.getByRole('dialog', { name: 'Allow Dan' })).toBeVisible()
})

test('Allow shows no smaller right than the person will have', async () => {
  server.use(
    answer('GET /api/folders', [
      aFolder(1, 'Films', { shared: true }),
      aFolder(2, 'Cartoons', { parent_id: 1 }),
    ]),
    answer('GET /api/folders/{id}/shares', [{ user_id: null, can_add: false }]),
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/admin/users', { users: [], total: 0, page: 1, per_page: 100 }),
    answer('GET /api/admin/join-requests', [
      { id: 7, name: 'Carol', username: null, telegram_id: 99 },
    ]),
  )
  const { user } = renderApp('/settings/people')
  await user.click(await button('Allow Carol'))
  const films = within(await screen.findByRole('group', { name: 'Films' }))
  expect(films.getByRole('button', { pressed: true })).toHaveTextContent('Like everybody')
  await user.click(films.getByText('Can add'))
  await user.type(screen.getByLabelText('Find a folder'), 'cart')
  const cartoons = within(await screen.findByRole('group', { name: 'Films / Cartoons' }))
  expect(cartoons.getByRole('button', { pressed: true })).toHaveTextContent('As in “Films”')
  expect(cartoons.queryByText('Can watch')).toBeNull()

  await user.click(films.getByText('Like everybody'))
  await user.click(cartoons.getByText('Can watch'))
  await user.clear(screen.getByLabelText('Find a folder'))
  await user.click(within(await screen.findByRole('group', { name: 'Films' })).getByText('Can add'))
  expect(cartoons.getByRole('button', { pressed: true })).toHaveTextContent(
    'As in “Films”, but can always watch',
  )
})

test('a person whose folder for the bot is gone chooses a shared one', async () => {
  const none = { folder_id: null, name: null, owner_name: null, unavailable: true }
  server.use(
    languages,
    folders,
    answer('GET /api/bot-folder', none),
    answer('PUT /api/bot-folder', ({ body }) => ({
      folder_id: body.folder_id,
      name: `Folder ${body.folder_id}`,
      owner_name: 'Bob',
      unavailable: false,
    })),
  )
  const { user } = renderApp('/settings#lookups')
  await screen.findByText(/The folder that you chose is deleted/)
  await user.click(await button('Choose a folder'))
  const family = await button('Use Family')
  expect(screen.queryByRole('button', { name: 'Use Photos' })).toBeNull()
  await user.click(family)
  await screen.findByText('They go to the shared folder “Folder 3”, and then belong to Bob.')
  expect(screen.queryByText(/The folder that you chose/)).toBeNull()
})
