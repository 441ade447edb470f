import { createMemoryHistory, createRootRoute, createRouter } from '@tanstack/react-router'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { meQuery } from '@/features/auth/api/me'
import { unreachable } from '@/lib/api-error'
import { prefer, preferences } from '@/lib/preferences'
import { choosing } from '@/lib/profiles'
import * as requests from '@/lib/request'
import { running } from '@/lib/running'
import { forgetSession } from '@/lib/session'
import { aUser } from '@/testing/fixtures'
import { followLanguage } from './language-change'
import { makeQueryClient } from './query-client'

const reload = vi.fn()

beforeEach(() => {
  reload.mockReset()
  sessionStorage.clear()
  running.clear()
  prefer({ viewer: '7', language: undefined })
  choosing.set('chosen')
  vi.stubGlobal('location', { href: location.href, reload })
  vi.spyOn(requests, 'send').mockResolvedValue({ status: 'healthy' })
})

/** Starts a page in an English browser. */
function open(path = '/', atStart = 'en') {
  const client = makeQueryClient()
  const history = createMemoryHistory({ initialEntries: [path] })
  const router = createRouter({ routeTree: createRootRoute(), history })
  const close = followLanguage(atStart, client, router)
  onTestFinished(close)
  const hear = (language?: string) => client.setQueryData(meQuery.queryKey, { ...aUser, language })
  return { client, router, close, hear }
}

/** Counts the reloads after all pending promises have settled. */
async function reloads() {
  await new Promise((resolve) => setImmediate(resolve))
  return reload.mock.calls.length
}

test('the language of a profile is remembered, and loaded after somebody has been chosen', async () => {
  choosing.set('logged-in')
  open().hear('ru')
  expect([await reloads(), preferences.get().language]).toEqual([0, 'ru'])
  choosing.set('no-profiles')
  expect([await reloads(), choosing.get()]).toEqual([1, 'chosen'])
})

test.each(['player', 'uploads'] as const)('the change waits for the %s', async (what) => {
  const { hear, router } = open()
  running.add(what)
  hear('ru')
  expect(await reloads()).toBe(0)
  running.delete(what)
  const changed = { pathChanged: true, hrefChanged: true, hashChanged: false }
  router.emit({ type: 'onResolved', toLocation: router.state.location, ...changed })
  expect(await reloads()).toBe(1)
})

test.each([
  ['an unknown language', '/', 'en', 'tlh'],
  ['a language whose file has not arrived', '/', 'ru', 'ru'],
  ['the login, which follows the browser', '/login', 'en', 'ru'],
  ['the page of a link, which would lose its key', '/auth', 'es', 'ru'],
])('nothing is reloaded for %s', async (_, path, atStart, language) => {
  open(path, atStart).hear(language)
  expect(await reloads()).toBe(0)
})

test('nothing is reloaded while the node is away', async () => {
  vi.mocked(requests.send).mockRejectedValue(unreachable())
  open().hear('ru')
  expect(await reloads()).toBe(0)
})

test('nothing is reloaded without storage', async () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new Error('forbidden')
  })
  open().hear('ru')
  expect(await reloads()).toBe(0)
})

test('a browser that forgets the language reloads only once', async () => {
  for (let pages = 0; pages < 2; pages++) {
    prefer({ language: undefined })
    const { hear, close } = open()
    hear('ru')
    expect(await reloads()).toBe(1)
    close()
  }
})

test('a tab follows the choice in another tab, and does not undo it', async () => {
  const { hear, client } = open()
  hear('')
  prefer({ language: 'es' })
  client.setQueryData(['other'], 1)
  expect([await reloads(), preferences.get().language]).toEqual([1, 'es'])
})

test('the language stays if the server names none, and ends with the login', async () => {
  prefer({ language: 'ru' })
  open('/', 'ru').hear(undefined)
  expect(await reloads()).toBe(0)
  forgetSession()
  expect([await reloads(), preferences.get().language]).toEqual([1, undefined])
})
