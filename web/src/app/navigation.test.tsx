import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { prefer } from '@/lib/preferences'
import { aUser, aWork } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'
import './tv/tv-frame'

/** Returns the texts of the links in the first navigation, or in the one with a name. */
const tabs = (name?: string) =>
  within(screen.getAllByRole('navigation', { name })[0] ?? document.body)
    .getAllByRole('link')
    .flatMap((one) => one.textContent || [])
    .join()

test.each([
  ['watch', 'desktop', 'Home,Films,Library,Favourites,Lists,Settings'],
  ['watch', 'tv', 'Home,Films,Favourites,Lists,Library'],
  ['all', 'desktop', 'Home,Films,Series,Music,Photos,Library,Favourites,Lists,Trash,Settings'],
] as const)(
  'with only films, the scope %s has these tabs in the layout %s',
  async (scope, layout, want) => {
    prefer({ layout })
    server.use(
      answer('GET /api/auth/me', { ...aUser, scope }),
      answer('GET /api/works', ({ query }) => ({
        works: query.get('kind') === 'film' ? [aWork(1)] : [],
        next_cursor: null,
      })),
      answer('GET /api/works/{id}', aWork(1)),
    )
    renderApp('/')
    await screen.findByRole('region', { name: 'New films' })
    await waitFor(() => expect(tabs()).toBe(want))
  },
)

test('a member has three tabs of settings, and the others under More', async () => {
  server.use(answer('GET /api/auth/me', { ...aUser, admin: false }), answer('GET /api/links', []))
  const { user } = renderApp('/settings/at-home')
  const settings = within(await screen.findByRole('navigation', { name: 'Settings' }))
  expect(tabs('Settings')).toBe('General,Profiles,Account,At home')
  await user.click(settings.getByRole('button', { name: 'More' }))
  await user.click(screen.getByRole('menuitem', { name: 'Public links' }))
  await waitFor(() => expect(tabs('Settings')).toBe('General,Profiles,Account,Public links'))
})
