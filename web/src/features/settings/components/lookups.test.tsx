import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { aFolder, aUser, lookupsOff } from '@/testing/fixtures'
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

test('an administrator sees why a key is not stored, and keeps the stored one', async () => {
  const settings = { enabled: false, has_key: true, language: 'en', country: 'US', problem: null }
  let sent: unknown
  server.use(
    languages,
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    failing('GET /api/admin/backup', 404, 'not_found'),
    answer('GET /api/admin/lookups', settings),
    failing('PUT /api/admin/lookups', 503, 'provider_down'),
  )
  const { user } = renderApp('/settings#lookups')
  await user.click(await button('Set up look-ups'))
  const dialog = within(screen.getByRole('dialog'))
  await user.click(dialog.getByRole('button', { name: 'On' }))
  await user.type(dialog.getByLabelText(/^Language/), '-gb{Enter}')
  expect(await dialog.findByRole('alert')).toHaveTextContent('It is provider_down.')
  server.use(answer('PUT /api/admin/lookups', ({ body }) => ((sent = body), settings)))
  await user.click(dialog.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(sent).toEqual({ enabled: true, tmdb_key: null, language: 'en-GB', country: 'US' })
})

test('an owner chooses among their own folders, also deep ones', async () => {
  const on = { ...lookupsOff, enabled: true }
  let sent: unknown
  server.use(
    languages,
    answer('GET /api/lookups', on),
    answer('GET /api/folders', [
      aFolder(1, 'Videos'),
      aFolder(2, 'Cinema', { parent_id: 1 }),
      aFolder(3, 'Shared', { access: 'view' }),
    ]),
    answer('PUT /api/lookups', ({ body }) => ((sent = body), { ...on, ...body })),
  )
  const { user } = renderApp('/settings#lookups')
  await user.click(await button('Choose folders'))
  await screen.findByRole('group', { name: 'Videos' })
  expect(screen.queryByRole('group', { name: /Shared|Cinema/ })).toBeNull()
  await user.type(screen.getByLabelText('Find a folder'), 'cine')
  const cinema = within(screen.getByRole('group', { name: 'Videos / Cinema' }))
  await user.click(cinema.getByRole('button', { name: 'Yes' }))
  await user.click(await button('Save'))
  await screen.findByText('Titles are looked up in 1 folder.')
  expect(sent).toEqual({ folder_ids: [2], releases: false })
})
