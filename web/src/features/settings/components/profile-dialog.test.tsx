import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { prefer } from '@/lib/preferences'
import { choosing } from '@/lib/profiles'
import { aFolder } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, failing, server } from '@/testing/server'

test('a child’s dialog counts the unrated works in the chosen folders', async () => {
  const mia = { id: 9, name: 'Mia', child: true, folder_ids: [5, 6], max_age: 7 }
  choosing.set('chosen')
  server.use(
    answer('GET /api/profiles', [{ ...mia, id: 1, name: 'Ada', child: false }, mia]),
    answer('GET /api/works/unrated', ({ query }) => ({
      films: query.get('folder_ids') === '5,6' ? 311 : 0,
      series: 1,
    })),
  )
  const { user } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Edit Mia' }))
  await screen.findByText('This includes 311 films without an age rating.')
  await screen.findByText('This includes 1 series without an age rating.')
  await user.click(screen.getByRole('button', { name: 'Adult' }))
  expect(screen.queryByText(/without an age rating/)).toBeNull()
})

test('a profile does not get the name of another one', async () => {
  const mia = { id: 9, name: 'Mia', child: false, folder_ids: [], max_age: null }
  choosing.set('chosen')
  server.use(
    answer('GET /api/profiles', [mia, { ...mia, id: 10, name: 'Leo' }]),
    failing('PATCH /api/profiles/{id}', 400, 'name_taken'),
  )
  const { user } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Edit Leo' }))
  const field = screen.getByRole('textbox', { name: 'Name' })
  await user.clear(field)
  await user.type(field, 'mia {Enter}')
  await waitFor(() => expect(field).toHaveAccessibleDescription(/Another profile has this name/))
  expect(screen.queryByText(/folder with this name/)).toBeNull()
  expect(field).toHaveValue('mia ')
  await user.type(field, 'B')
  expect(field).not.toHaveAccessibleDescription()
})

test('a new name does not bring back limits that another device has changed', async () => {
  const mia = { id: 9, name: 'Mia', child: true, folder_ids: [], max_age: 12 }
  const sent: unknown[] = []
  choosing.set('chosen')
  server.use(
    answer('GET /api/profiles', [{ ...mia, id: 1, name: 'Ada' }, mia]),
    answer('PATCH /api/profiles/{id}', ({ body }) => (sent.push(body), mia)),
  )
  prefer({ askedForPin: 1 })
  const { user } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Edit Mia' }))
  await user.type(screen.getByRole('textbox', { name: 'Name' }), 'm{Enter}')
  await waitFor(() => expect(sent).toEqual([{ name: 'Miam', autoplay: false }]))
})

test('a new folder brings back no name or age, and the folders below it do not say No', async () => {
  const mia = { id: 9, name: 'Mia', child: true, folder_ids: [], max_age: 16, autoplay: false }
  const sent: unknown[] = []
  choosing.set('chosen')
  server.use(
    answer('GET /api/profiles', () => [mia]),
    answer('GET /api/folders', [aFolder(1, 'Kids'), aFolder(2, 'Scary', { parent_id: 1 })]),
    answer('PATCH /api/profiles/{id}', ({ body }) => (sent.push(body), mia)),
  )
  prefer({ askedForPin: 9 })
  const { user } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Edit Mia' }))
  Object.assign(mia, { name: 'Mia B', max_age: 6, autoplay: true })
  const group = async (name: string) => within(await screen.findByRole('group', { name }))
  await user.click((await group('Kids')).getByRole('button', { name: 'Yes' }))
  await user.type(screen.getByRole('textbox', { name: 'Find a folder' }), 'Scary')
  const below = await group('Kids / Scary')
  expect(below.getByRole('button', { pressed: true })).toHaveTextContent(/As in .*Kids/)
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(sent).toEqual([{ folder_ids: [1], max_age: 6 }]))
})

test('a profile that another device has removed leaves the list', async () => {
  const profiles = [{ id: 9, name: 'Leo', child: false, folder_ids: [], max_age: null }]
  choosing.set('chosen')
  server.use(
    answer('GET /api/profiles', () => profiles),
    failing('DELETE /api/profiles/{id}', 404, 'not_found'),
  )
  const { user } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Remove Leo' }))
  expect(screen.getByRole('dialog')).toHaveTextContent(/lists.*app passwords/)
  profiles.pop()
  await user.click(screen.getByRole('button', { name: 'Remove' }))
  await waitFor(() => expect(screen.queryByText('Leo')).toBeNull())
})

test('a folder that another device takes from the child is not called unavailable', async () => {
  const mia = { id: 9, name: 'Mia', child: true, folder_ids: [5], max_age: 12 }
  choosing.set('chosen')
  prefer({ askedForPin: mia.id })
  server.use(
    answer('GET /api/profiles', () => [mia]),
    answer('GET /api/folders', [aFolder(5, 'Cartoons')]),
    answer('GET /api/works/unrated', { films: 0, series: 0 }),
  )
  const { user, client } = renderApp('/settings/profiles')
  await user.click(await screen.findByRole('button', { name: 'Edit Mia' }))
  mia.folder_ids = []
  await client.refetchQueries({ queryKey: ['profiles'] })
  await screen.findByText(/^Mia sees all films/)
  await waitFor(() => expect(client.isFetching({ queryKey: ['library', 'folders'] })).toBe(0))
  expect(screen.queryByRole('group', { name: /no longer available/ })).toBeNull()
})

test('a folder that is deleted after it was chosen can be taken out again', async () => {
  const mia = { id: 9, name: 'Mia', child: true, folder_ids: [], max_age: 12, autoplay: false }
  const folders = [aFolder(5, 'Cartoons')]
  const sent: unknown[] = []
  choosing.set('chosen')
  prefer({ askedForPin: mia.id })
  server.use(
    answer('GET /api/profiles', [mia]),
    answer('GET /api/folders', () => folders),
    answer('GET /api/works/unrated', { films: 0, series: 0 }),
    answer('PATCH /api/profiles/{id}', ({ body }) => (sent.push(body), mia)),
  )
  const { user, client } = renderApp('/settings/profiles')
  const choose = async (name: RegExp, text: string) =>
    user.click(within(await screen.findByRole('group', { name })).getByText(text))
  await user.click(await screen.findByRole('button', { name: 'Edit Mia' }))
  await choose(/Cartoons/, 'Yes')
  folders.pop()
  await client.invalidateQueries({ queryKey: ['library'] })
  await choose(/no longer available/, 'No')
  await user.type(screen.getByRole('textbox', { name: 'Name' }), 'm{Enter}')
  await waitFor(() => expect(sent).toEqual([{ name: 'Miam' }]))
})
