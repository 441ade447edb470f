import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo, SAMPLES } from '../demo'
import { LoneNode } from '../lone-node'
import { plays } from '../screen'

// Draws the pictures of README and the manual into docs/.

async function save(page: Page, name: string) {
  await expect(page.locator('main[aria-busy=true]')).toHaveCount(0)
  await page.waitForFunction(() =>
    Array.from(document.images).every((image) => {
      const { top, bottom, left } = image.getBoundingClientRect()
      return image.complete || bottom < 0 || top > innerHeight || left > innerWidth
    }),
  )
  const path = join(import.meta.dirname, '../../../docs', `${name}.png`)
  await page.screenshot({ path, animations: 'disabled' })
}

async function logIn(page: Page, controlUrl: string) {
  await page.goto(new URL('/login', controlUrl).href)
  await page.getByRole('button', { name: /log in as/i }).click()
  await expect(page.getByRole('heading', { name: 'Home' })).toBeAttached()
}

test('the tour, the library, the Server page, the bot and a television', async ({ page }) => {
  const demo = await Demo.start(1, ['--tour'])
  const { url, control_url } = demo.ready
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const poster = (name: string) => page.getByRole('link', { name }).first()
  try {
    await logIn(page, control_url)
    await expect(page.getByRole('button', { name: 'Play and seek' })).toBeVisible()
    await expect(page.getByRole('heading', { name: 'A Day at Sea' })).toBeVisible()
    await save(page, 'home')

    await press('Play and seek')
    for (const [count, next] of ['Seek again', 'Change the node', undefined].entries()) {
      await expect(page.getByRole('complementary').getByRole('listitem')).toHaveCount(count + 1)
      await plays(
        page,
        3 + (await page.locator('video').evaluate((one: HTMLVideoElement) => one.currentTime)),
      )
      if (next) await press(next)
    }
    await page.mouse.move(500, 500)
    await save(page, 'seek')

    const server = await page.context().newPage()
    await server.goto(`${url}/settings/server`)
    await expect(server.getByText('A Day at Sea').first()).toBeVisible()
    await save(server, 'server')
    await server.close()

    await page.goto(`${url}/series`)
    await poster('Northern Waters').click()
    await expect(page.getByText('The Lighthouse').first()).toBeVisible()
    await expect(page.locator('main img[src*=backdrop]')).toBeVisible() // it is read last
    await save(page, 'series')

    await page.goto(`${url}/films`)
    await poster('Night Tram').click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Keep at home' }).hover()
    await save(page, 'keep')

    await page.setViewportSize({ width: 390, height: 800 })
    await page.goto(`${url}/films`)
    await expect(poster('Colony')).toBeVisible()
    await save(page, 'phone')

    await page.setViewportSize({ width: 480, height: 800 })
    await demo.say('slow orbit')
    await page.goto(new URL(control_url).origin)
    await page.getByRole('button', { name: '@teleplay_bot' }).click()
    await expect(page.locator('.msg').last()).toContainText('Slow Orbit (2022)')
    await page.mouse.move(0, 0)
    await save(page, 'bot')

    await page.setViewportSize({ width: 1280, height: 720 })
    await page.goto(`${url}/settings`)
    await page.getByText('TV', { exact: true }).click()
    await page.goto(url)
    await poster('The Long Winter Night').focus()
    await expect(page.getByText('The sun sets in November')).toBeVisible()
    await save(page, 'television')
  } finally {
    await demo.stop()
  }
})

test('the list on Home, and the set-up', async ({ page }) => {
  const dir = mkdtempSync(join(tmpdir(), 'teleplay-pictures-'))
  const node = new LoneNode(dir)
  try {
    await node.start()
    const { control_url, users, bots } = node.fake
    const source = { path: join(SAMPLES, 'Films/Salt Road (2019)/Salt Road (2019).mp4') }
    const chat = `/users/${users[0].id}/chats/${bots[0].id}/messages`
    await node.inTelegram('POST', chat, { media: { kind: 'video', source } })
    await logIn(page, control_url)
    await expect(page.getByText('1 of 6 done')).toBeVisible()
    await save(page, 'checklist')

    await page.goto(await node.startSetup())
    await expect(page.getByLabel('API id')).toBeVisible()
    await save(page, 'setup')
  } finally {
    await node.stop()
    rmSync(dir, { recursive: true })
  }
})
