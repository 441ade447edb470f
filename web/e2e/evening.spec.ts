import { readFileSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo, Films, freePort, type Message } from './demo'
import { Nginx } from './nginx'
import { plays, video, watch } from './screen'

let demo: Demo
let nginx: Nginx
const films = new Films()

// The browser sends each request to nginx, as if nginx had the address of the node.
const port = await freePort()
test.use({ proxy: { server: `http://127.0.0.1:${port}` } })

test.beforeAll(async () => {
  demo = await Demo.start(1, undefined, { FFMPEG_PATH: 'off' })
  nginx = await Nginx.start(port, demo.ready.url)
})

test.afterAll(async () => {
  await nginx.stop()
  await demo.stop()
  films.remove()
})

async function seekTo80Percent(page: Page) {
  const length = (await video(page))?.length ?? 0
  expect(length).toBeGreaterThan(10)
  const box = await page.getByRole('slider', { name: 'Seek' }).boundingBox()
  if (!box) throw new Error('no seek bar')
  await page.mouse.click(box.x + box.width * 0.8, box.y + box.height / 2)
  await expect.poll(async () => (await video(page))?.time ?? 0).toBeGreaterThan(length * 0.76)
  await plays(page, length * 0.78)
}

test('an evening: log in by code, send two films, watch and share them', async ({
  page,
  browser,
}) => {
  const faults = watch(page, demo.ready.url)

  await test.step('log in by the code on the screen, confirmed in the chat', async () => {
    await page.goto(demo.ready.url)
    const shown = await page.getByLabel(/^Code( \d){6}$/).getAttribute('aria-label')
    const code = (shown ?? '').replace(/\D/g, '')
    const match = await page.getByTestId('match').innerText()
    await page.screenshot({ path: test.info().outputPath('login.png') })
    const question = await demo.say(`/login ${code}`)
    expect(question.text).toContain('Which number')
    expect(await demo.press(question, match)).toBe('Logged in')
    await page.getByRole('link', { name: 'Library', exact: true }).click()
  })

  let saved: Message | undefined
  for (const file of [films.indexLast(), films.matroska()]) {
    const name = basename(file)
    const title = name.replace(/\.[^.]+$/, '')
    await test.step(name, async () => {
      if (name.endsWith('.mp4')) {
        expect(statSync(file).size).toBeGreaterThan(18_000_000)
        const bytes = readFileSync(file)
        expect(bytes.indexOf('moov')).toBeGreaterThan(bytes.indexOf('mdat'))
      }
      const answer = await demo.send({ media: films.describe(file) })
      expect(answer.text).toContain(`Saved\n${name}`)
      saved ??= answer
      await expect(page.getByRole('link', { name: title })).toBeVisible()

      await page.getByRole('link', { name: title }).click()
      await plays(page)
      await seekTo80Percent(page)
      await page.screenshot({ path: test.info().outputPath(`${title}.png`) })

      const left = (await video(page))?.time ?? 0
      await page.keyboard.press('k')
      await page.getByRole('link', { name: 'Back to the library' }).click()
      await page.getByRole('link', { name: title }).click()
      // The MP4 is a short clip, which starts at the beginning again.
      const start = name.endsWith('.mp4') ? 0 : left - 5
      await plays(page, start)
      expect((await video(page))?.time).toBeLessThan(start + 20)
      await page.goBack()
      await expect(page.getByRole('heading', { name: 'Library' })).toBeVisible()
    })
  }

  await test.step('the bot shares a film: its link plays without a login', async () => {
    if (!saved) throw new Error('no film')
    await demo.press(saved, 'Share')
    // The bot answers the press first, and then edits the message.
    const message = saved
    const link = async () => /http\S+$/.exec((await demo.again(message)).text)?.[0] ?? ''
    await expect.poll(link).not.toBe('')
    const guest = await browser.newPage()
    await guest.goto(await link())
    await guest.locator('video').click()
    await plays(guest)

    const source = { seed: 1, size: 9 }
    await demo.send({ media: { kind: 'document', file_name: 'Shopping list.txt', source } })
    await expect(page.getByRole('link', { name: 'Shopping list' })).toBeVisible()
    await guest.close()
  })

  expect(faults).toEqual([])
})

test('log in by the bot’s link, one click, once @long', async ({ page, browser }) => {
  const faults = watch(page, demo.ready.url)
  const answer = await demo.say('/web')
  const link = answer.buttons?.[0]?.[0]?.url ?? ''
  expect(link).toContain('/auth#k=')
  await page.goto(link)
  await page.getByRole('button', { name: /log in as/i }).click()
  await expect(page.getByRole('heading', { name: 'New albums' })).toBeVisible()
  await page.reload()
  await expect(page.getByRole('heading', { name: 'New albums' })).toBeVisible()

  const other = await browser.newPage()
  await other.goto(link)
  await expect(other.getByRole('button', { name: /log in as/i })).toHaveCount(0)
  await expect(other.getByText(/\/web/)).toBeVisible()
  await other.close()

  await page.getByRole('button', { name: /account/i }).click()
  await page.getByRole('menuitem', { name: /log out/i }).click()
  await expect(page.getByLabel(/^Code( \d){6}$/)).toBeVisible()
  expect(faults).toEqual([])
})
