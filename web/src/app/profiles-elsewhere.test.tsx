import { screen } from '@testing-library/react'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { prefer } from '@/lib/preferences'
import { choosing, type Profile } from '@/lib/profiles'
import { aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const mia: Profile = { id: 12, name: 'Mia', child: true, folder_ids: [], max_age: 6 }
const tom: Profile = { id: 13, name: 'Tom', child: false, folder_ids: [], max_age: null }

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'], shouldAdvanceTime: true })
  onTestFinished(() => void vi.useRealTimers())
})

/** Returns a function with which another device adds Mia and sets a PIN. */
function household(profiles: Profile[]) {
  const me = { ...aUser, has_pin: false }
  prefer({ askedForPin: mia.id })
  server.use(
    answer('GET /api/auth/me', () => me),
    answer('GET /api/profiles', () => profiles),
  )
  return () => {
    profiles.push(mia)
    me.has_pin = true
    vi.advanceTimersByTime(10_000)
  }
}

const button = (name: string | RegExp) => screen.findByRole('button', { name })

test('an open page can switch to a first profile from another device, and back only with its PIN', async () => {
  const addChild = household([])
  const { user } = renderApp('/')
  const account = await button(/^Account/)
  addChild()
  await user.click(account)
  await user.click(await screen.findByRole('menuitem', { name: 'Switch profile' }))
  await button(/^Mia/)
  expect(await button(/^Ada.*Needs the PIN/)).toBeVisible()
})

test('“Who is watching?” follows another device', async () => {
  const addChild = household([tom])
  renderApp('/')
  await button(/^Tom/)
  addChild()
  await button(/^Mia/)
  expect(await button(/^Tom.*Needs the PIN/)).toBeVisible()
})

test('the page Profiles follows another device', async () => {
  const addChild = household([tom])
  choosing.set('chosen')
  renderApp('/settings/profiles')
  await button('Edit Tom')
  addChild()
  await button('Edit Mia')
  expect(await button('Change the PIN')).toBeVisible()
})
