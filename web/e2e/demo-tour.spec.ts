import { rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo } from './demo'
import { Person } from './household'
import { plays, video } from './screen'

const FILM = 'A Day at Sea (2026).mp4'
let demo: Demo

test.beforeAll(async () => {
  demo = await Demo.start(1, ['--tour'], { FFMPEG_PATH: 'off' })
})

test.afterAll(() => demo.stop())

async function backToHome(page: Page) {
  await page.goBack()
  await expect(page.getByRole('region', { name: 'Four things to try' })).toBeVisible()
}

const answers = (url: string | undefined) =>
  fetch(`${url}/health`).then(
    ({ ok }) => ok,
    () => false,
  )

test('the tour shows four things with one press each, and undoes them', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const undo = async (name: string) => {
    await press(name)
    await expect(page.getByRole('button', { name })).toBeHidden()
    await expect(page.getByText('One moment…')).toBeHidden()
  }
  const shot = (name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
  const panel = page.getByRole('complementary')
  const follower = demo.ready.nodes[1]?.url

  expect(demo.ready.nodes).toHaveLength(3)
  expect(statSync(join(demo.data, FILM)).size).toBeGreaterThan(500 * 2 ** 20)
  await page.goto(demo.ready.login_url)
  await page.getByRole('button', { name: /log in as/i }).click()
  await expect(page.getByText('Telegram is simulated, with a round trip of 60 ms')).toBeVisible()
  await shot('home')

  await test.step('seek, and get the same place at another node', async () => {
    await press('Play and seek')
    const seeks = panel.getByRole('listitem')
    await expect(seeks.first()).toContainText(
      /^\d+:\d\d in \d+ msnode-1 got the bytes from Telegram/,
    )
    expect(await page.locator('video').evaluate((one: HTMLVideoElement) => one.duration)).toBe(1800)
    // No picture can come faster than one round trip.
    expect(Number(/in (\d+) ms/.exec(await seeks.first().innerText())?.[1])).toBeGreaterThan(60)
    const left = async () => video(page).then((now) => (now ? now.ahead - now.time : 0))
    await expect.poll(left, 'the chunk of this place has arrived whole').toBeGreaterThan(6)
    await press('Change the node')
    await expect(seeks.nth(1)).toContainText(/node-2 .* cache/)
    await plays(page)
    await shot('seek')
    await backToHome(page)
    await undo('Forget my place')
  })

  await test.step('stop the follower that sends the film', async () => {
    await press('Stop node-2')
    await expect(page.locator('video')).toHaveAttribute('src', new RegExp(`^${follower}/`))
    await expect(panel).toContainText(/The film continues from node-[13]\.The picture froze for/)
    expect(await answers(follower)).toBe(false)
    const { time = 0 } = (await video(page)) ?? {}
    await expect.poll(async () => (await video(page))?.time).toBeGreaterThan(time + 0.5)
    await shot('follower')
    await undo('Start node-2 again')
    expect(await answers(follower)).toBe(true)
    await backToHome(page)
  })

  await test.step('cut Telegram off, and play a kept film', async () => {
    const sessions = async () =>
      (await demo.control<{ sessions: [] }>('/sessions?open=true')).sessions
    await press('Cut Telegram off')
    await expect(panel).toContainText('Telegram is cut off')
    await plays(page)
    await expect(page.locator('video')).toHaveAttribute('aria-label', 'Into the Set (2024).mp4')
    await expect.poll(sessions).toHaveLength(0)
    await shot('telegram')
    await backToHome(page)
    await shot('home without Telegram')
    await undo('Reconnect')
    expect((await demo.say('/help')).text).toContain('/web')
  })

  await test.step('attach a channel', async () => {
    await press('Attach Film Club')
    await expect(page.getByRole('heading', { name: 'Film Club' })).toBeVisible()
    await expect(page.getByRole('link', { name: /Second Moon/ })).toBeVisible()
    await shot('channel')
    await backToHome(page)
    await expect(page.getByRole('link', { name: /Second Moon/ }).first()).toBeVisible()
    await undo('Detach it')
    await expect(page.getByRole('link', { name: /Second Moon/ })).toHaveCount(0)
  })

  await test.step('without its film, a step says so and cuts nothing', async () => {
    const owner = await Person.logIn(demo, demo.ready.user)
    const { files } = await owner.call<{ files: { id: number }[] }>(
      'GET /api/files?search=Into+the+Set&file_type=video',
    )
    await owner.call(`DELETE /api/files/${files[0]?.id}`)
    await press('Cut Telegram off')
    await expect(page.getByText(/is deleted. Restore it from the trash/)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Reconnect' })).toHaveCount(0)
    // The tour's own login is like this one, and cannot be renewed while Telegram is cut off.
    const key = (await owner.loginLink()).split('#k=')[1]
    const login = await owner.call<{ expires_in: number }>('POST /api/auth/web-link', { key })
    expect(login.expires_in).toBe(24 * 3_600)
    await owner.api.dispose()
  })
})

test('a second start draws the film again, and a node that the tour has started ends with it @long', async ({
  page,
}) => {
  await demo.interrupt()
  rmSync(join(demo.data, FILM))
  await demo.run()
  await page.goto(demo.ready.login_url)
  await page.getByRole('button', { name: /log in as/i }).click()
  await page.getByRole('button', { name: 'Stop node-2' }).click()
  await page.getByRole('button', { name: 'Start node-2 again' }).click()
  await plays(page, 600)
  const follower = demo.ready.nodes[1]?.url
  await expect.poll(() => answers(follower)).toBe(true)
  await demo.interrupt()
  expect(await answers(follower)).toBe(false)
})
