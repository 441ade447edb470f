import { act, screen, waitFor, within } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { beforeEach, expect, test, vi } from 'vitest'
import { type Keep, keepProgress, keepsQuery } from '@/lib/keeps'
import { aFile, aFolder, aKeep, aKeepList, aList, aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'
import { connectionQuery } from '../../api/connection'

// web/e2e/at-home.spec.ts keeps files with the real server. These tests have the states that pass quickly there.

const GB = 2 ** 30
const button = (name: string) => screen.findByRole('button', { name })
const badgeOf = async (title: string) => {
  const card = (await screen.findByText(title, { selector: '[data-card] *' })).closest('li')
  return card && within(card).queryByRole('img')?.getAttribute('aria-label')
}

async function menuOf(user: ReturnType<typeof renderApp>['user'], name: string) {
  await user.click(await button(`Actions for ${name}`))
  const items = screen.getAllByRole('menuitem', { name: /keep|kept/i })
  await user.keyboard('{Escape}')
  return items.map((item) => item.textContent)
}

beforeEach(() => server.use(answer('GET /api/files', aList([aFile(1)]))))

test.each<[Partial<Keep>, string]>([
  [{ stored: GB, seconds_left: 1 }, '1.0 GB of 4.0 GB · Ready in 1 min'],
  [{ stored: GB, seconds_left: 3_599 }, '1.0 GB of 4.0 GB · Ready in 1 h 0 min'],
  [{ stored: GB, seconds_left: 5 * 86_400 }, '1.0 GB of 4.0 GB · Ready in 5 days'],
  [{ stored: 0 }, '0 bytes of 4.0 GB · Being fetched'],
  [{ stored: GB, seconds_left: 9, problem: 'The disk is full.' }, '1.0 GB of 4.0 GB · Waiting'],
  [{ stored: 4 * GB }, '4.0 GB · Kept at home'],
  [{ files: 0, size: 0, stored: 0 }, 'No files yet'],
])('the progress of %o is “%s”', (keep, text) => {
  expect(keepProgress(aKeep(1, keep))).toBe(text)
})

test('a card follows its keep to the end, and then the other cards are read again', async () => {
  let keep = aKeep(1, {
    kind: 'folder',
    file_id: null,
    folder_id: 5,
    stored: GB,
    seconds_left: 700,
  })
  let at_home = false
  server.use(
    answer('GET /api/folders', [aFolder(5, 'Films', { kept: true })]),
    answer('GET /api/files', () => aList([aFile(1, { kept: true, at_home })])),
    answer('GET /api/keeps', () => aKeepList([keep])),
  )
  const { client } = renderApp('/library')
  await screen.findByText(/^Ready in 12 min/)
  expect([await badgeOf('Films'), await badgeOf('Film 1')]).toEqual([
    'Being fetched 25 %',
    'Being fetched',
  ])
  keep = { ...keep, stored: keep.size }
  at_home = true
  await act(() => client.refetchQueries(keepsQuery))
  await waitFor(async () => expect(await badgeOf('Film 1')).toBe('Kept at home'))
  expect(await badgeOf('Films')).toBe('Kept at home')
})

test('a cached film has a badge only during an outage, and a cached photo never', async () => {
  const photo = aFile(2, { at_home: true, file_type: 'image', file_name: 'Beach.jpg' })
  server.use(answer('GET /api/files', aList([aFile(1, { at_home: true }), photo, aFile(3)])))
  const { client } = renderApp('/library')
  await waitFor(() => expect(client.getQueryData(connectionQuery.queryKey)).toBeDefined())
  expect(await badgeOf('Film 1')).toBeUndefined()
  server.use(answer('GET /api/connection', { telegram: false }))
  await act(() => client.refetchQueries(connectionQuery))
  await screen.findByRole('img', { name: 'At home' })
  const badges = [await badgeOf('Film 1'), await badgeOf('Beach'), await badgeOf('Film 3')]
  expect(badges).toEqual(['At home', undefined, undefined])
})

test('only a person’s own keep of exactly this file can be stopped in its menu', async () => {
  const files = [aFile(1, { kept: true }), aFile(2, { kept: true }), aFile(3)]
  const keeps = [aKeep(1, { stored: 1 }), aKeep(2, { file_id: 3, user_id: 8 })]
  server.use(answer('GET /api/files', aList(files)), answer('GET /api/keeps', aKeepList(keeps)))
  const { user } = renderApp('/library')
  await screen.findByRole('img', { name: 'Being fetched 0 %' })
  expect(await menuOf(user, 'Film 1.mp4')).toEqual(['Stop keeping'])
  expect(await menuOf(user, 'Film 2.mp4')).toEqual(['Show what is kept'])
  expect(await menuOf(user, 'Film 3.mp4')).toEqual(['Keep at home'])
})

test('an administrator sees for whom, and why a keep waits, and is asked before stopping it', async () => {
  const problem = 'Telegram cannot be reached.'
  const keep = aKeep(4, { name: null, user_id: 8, user_name: 'Bob', stored: GB, problem })
  const stop = vi.fn(() => new HttpResponse(null, { status: 204 }))
  server.use(
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/keeps', aKeepList([keep])),
    http.delete('/api/keeps/4', stop),
  )
  const { user } = renderApp('/settings/at-home')
  expect((await screen.findByText('A private file')).closest('li')).toHaveTextContent(
    `for Bob · 1.0 GB of 4.0 GB · Waiting${problem}`,
  )
  await user.click(await button('Stop keeping A private file'))
  expect(stop).not.toHaveBeenCalled()
  await user.click(await button('Stop keeping'))
  await screen.findByText('Stopped keeping “A private file”.')
  expect(stop).toHaveBeenCalledOnce()
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull()
})

test('the limit: a wrong size is named, a low one warns, and the shown maximum is accepted', async () => {
  const list = { ...aKeepList([]), used: 20 * GB, max_limit: 199.75 * GB, site: 'cabin' }
  const saved: number[] = []
  server.use(
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    answer('GET /api/keeps', list),
    http.put<never, { bytes: number }>('/api/keeps/limit', async ({ request }) => {
      saved.push((await request.json()).bytes)
      return new HttpResponse(null, { status: 204 })
    }),
  )
  const { user } = renderApp('/settings/at-home')
  await user.click(await button('Change limit'))
  const type = async (text: string) => {
    await user.clear(screen.getByRole('textbox'))
    await user.type(screen.getByRole('textbox'), text)
  }
  await type('much{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent('Type a size such as 500 GB or 1.5 TB.')
  await type('10')
  expect(screen.getByRole('dialog')).toHaveTextContent('20 GB are kept now.')
  expect(screen.getByRole('dialog')).toHaveTextContent('at most 200 GB.')
  expect(screen.getByRole('dialog')).toHaveTextContent('The limit applies in each house')
  await type('200 gb{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(saved).toEqual([list.max_limit])
})

test.each([
  ['In this house', { file_id: 1, site: 'cabin' }],
  ['In all houses', { file_id: 1 }],
])('a film that another house keeps can be kept: %s', async (choice, body) => {
  const elsewhere = aKeep(1, { site: 'town', elsewhere: true })
  const added = vi.fn()
  server.use(
    answer('GET /api/keeps', { ...aKeepList([elsewhere]), site: 'cabin' }),
    http.post('/api/keeps', async ({ request }) => {
      added(await request.json())
      return HttpResponse.json(aKeep(2), { status: 201 })
    }),
  )
  const { user, client } = renderApp('/library')
  await waitFor(() => expect(client.getQueryData(keepsQuery.queryKey)).toBeDefined())
  await user.click(await button('Actions for Film 1.mp4'))
  await user.click(screen.getByRole('menuitem', { name: 'Keep at home' }))
  await user.click(await button(choice))
  await waitFor(() => expect(added.mock.calls).toEqual([[body]]))
})
