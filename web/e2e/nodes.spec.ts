import { basename } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo, Films } from './demo'
import { BENCH, printTime } from './limits'
import { pictures, plays, video } from './screen'

let demo: Demo
let title: string
const films = new Films()

test.beforeAll(async () => {
  const file = films.heavy()
  title = basename(file, '.mp4')
  demo = await Demo.start(3, [], { FFMPEG_PATH: 'off' })
  await demo.send({ media: films.describe(file) })
})

test.afterAll(async () => {
  await demo.stop()
  films.remove()
})

/**
 * Notes from now on how long the picture stands at most, in ms, and how far it jumps, in seconds.
 * The film keeps playing while a busy page delays the timer, so that delay is not a jump.
 */
const measure = (page: Page) =>
  page.evaluate(() => {
    let checked = performance.now()
    const seen = { stood: 0, jumped: 0, time: document.querySelector('video')?.currentTime ?? 0 }
    let moved = performance.now()
    setInterval(() => {
      const since = checked
      checked = performance.now()
      const now = document.querySelector('video')?.currentTime ?? 0
      // An element that is loaded anew begins at 0.
      if (now <= seen.time) return
      seen.stood = Math.max(seen.stood, performance.now() - moved)
      seen.jumped = Math.max(seen.jumped, now - seen.time - (performance.now() - since) / 1_000)
      seen.time = now
      moved = performance.now()
    }, 20)
    Object.assign(window, { seen })
  })
const measured = (page: Page) =>
  page.evaluate(
    () => (window as unknown as { seen: Record<'stood' | 'jumped' | 'time', number> }).seen,
  )

// The first node has the library. What is frozen goes on afterwards.
for (const { name, index, signal, tag } of [
  { name: 'killed', index: 1, signal: 'SIGKILL', tag: '@bench' },
  { name: 'frozen', index: 2, signal: 'SIGSTOP', tag: '@bench @long' },
  { name: 'killed, and has the library', index: 0, signal: 'SIGKILL', tag: '@bench @long' },
] as const)
  test(`the page’s node is ${name}: the film plays on at another one ${tag}`, async ({ page }) => {
    const node = demo.ready.nodes[index]
    if (!node) throw new Error('no such node')
    const answer = await demo.say('/web')
    await page.goto(answer.buttons?.[0]?.[0]?.url ?? '')
    await page.getByRole('button', { name: /log in as/i }).click()
    await expect(page.getByRole('link', { name: title }).first()).toBeVisible()

    const ready = [/\/auth\/pass$/, /\/ticket$/].map((url) => page.waitForResponse(url))
    const parts: { origin: string; ticket: string | null; etag?: string }[] = []
    page.on('response', (r) => {
      const { origin, pathname, searchParams } = new URL(r.url())
      // Questions of the app's own bring one byte.
      if (pathname.startsWith('/api/stream/') && r.request().resourceType() === 'media')
        parts.push({ origin, ticket: searchParams.get('ticket'), etag: r.headers().etag })
    })
    await page.goto(`${node.url}/library`)
    await page.getByRole('link', { name: title }).click()
    await plays(page)
    const { ticket } = (await (await ready[1])?.json()) as { ticket: string }
    await ready[0]

    const shot = (name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
    await shot('before')
    await measure(page)
    process.kill(node.pid, signal)
    try {
      const ahead = (await video(page))?.ahead ?? 0
      // The buffers of the old connection can hold several more seconds of the film.
      await expect.poll(() => parts.at(-1)?.origin).not.toBe(node.url)
      const changedAt = (await measured(page)).time
      await expect
        .poll(async () => (await video(page))?.time)
        .toBeGreaterThan(Math.max(ahead + 5, changedAt + 2))
      const { stood, jumped } = await measured(page)
      await shot('after')
      printTime(`standing picture when the node is ${name}`, stood)
      // The app has changed the node by itself: the player's own patience ends after 8 s.
      if (BENCH) expect(stood).toBeLessThan(8_000)
      // On a busy machine the film's clock can stand, and then catch up.
      expect(jumped).toBeLessThan(BENCH ? 1 : 1 + stood / 1_000)
      const [first, last] = [parts[0], parts.at(-1)]
      expect(first?.origin).toBe(node.url)
      expect(last?.origin).not.toBe(node.url)
      expect(last).toMatchObject({ ticket, etag: first?.etag })

      await page.mouse.move(400, 300) // shows the buttons
      await page.getByRole('link', { name: 'Back to the library' }).click()
      await expect(page.getByRole('link', { name: title })).toBeVisible()
      if (index === 0) return
      await test.step('and so does the library', async () => {
        await page.getByRole('main').getByRole('link', { name: 'Pictures' }).click()
        await expect(page.getByRole('link', { name: /Dusk/ })).toBeVisible()
        await expect.poll(() => pictures(page)).toBe(true)
        await page.getByRole('button', { name: 'New folder' }).click()
        await page.getByRole('textbox', { name: 'Name' }).fill(`New, ${name}`)
        await page.keyboard.press('Enter')
        await expect(
          page.getByRole('main').getByRole('link', { name: `New, ${name}` }),
        ).toBeVisible()
        await page.goBack()
        const source = { seed: 1, size: 9 }
        await demo.send({ media: { kind: 'document', file_name: `Sent, ${name}.txt`, source } })
        await expect(page.getByRole('link', { name: `Sent, ${name}` })).toBeVisible()
      })
    } finally {
      if (signal === 'SIGSTOP') process.kill(node.pid, 'SIGCONT')
    }
  })
