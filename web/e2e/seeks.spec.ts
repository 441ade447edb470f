import { basename } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo, Films } from './demo'
import { plays } from './screen'

let demo: Demo
let files: string[]
const films = new Films()

test.beforeAll(async () => {
  files = films.daybreak()
  demo = await Demo.start()
  for (const file of files) await demo.send({ media: films.describe(file) })
})

test.afterAll(async () => {
  await demo.stop()
  films.remove()
})

/** In parts of the film: far apart, near, back, and where it was before. */
const places = [0.7, 0.2, 0.8, 0.45, 0.46, 0.44, 0.1, 0.6, 0.85, 0.2]

/** Seeks, and says where the film is then by its clock and by its picture, in parts of it. */
const seek = (page: Page, to: number) =>
  page.evaluate(async (to) => {
    const film = document.querySelector('video')
    if (!film) throw new Error('no film')
    await new Promise((resolve, reject) => {
      film.addEventListener('seeked', resolve, { once: true })
      film.addEventListener('error', () => reject(new Error(film.error?.message)), { once: true })
      film.currentTime = to * film.duration
    })
    const one = new OffscreenCanvas(64, 36).getContext('2d')
    if (!one) throw new Error('no canvas')
    const clock = film.currentTime / film.duration
    one.drawImage(film, 0, 0, 64, 36)
    const { data } = one.getImageData(0, 0, 64, 36)
    const light = data.reduce((sum, value, i) => (i % 4 === 3 ? sum : sum + value), 0)
    return { clock, picture: light / (64 * 36 * 3 * 255) }
  }, to)

test('seeks land where they should: MP4 with its index first and last, Matroska @long', async ({
  page,
}) => {
  const answer = await demo.say('/web')
  await page.goto(answer.buttons?.[0]?.[0]?.url ?? '')
  await page.getByRole('button', { name: /log in as/i }).click()
  await page.getByRole('link', { name: 'Library', exact: true }).click()

  for (const file of files) {
    await test.step(basename(file), async () => {
      await page
        .getByRole('link', { name: basename(file).replace(/\.[^.]+$/, ''), exact: true })
        .click()
      await plays(page)
      // A playing film would move on between the end of a seek and the look at its clock.
      await page.locator('video').evaluate((film: HTMLVideoElement) => film.pause())
      for (const to of places) {
        const at = await seek(page, to)
        expect(at.clock).toBeCloseTo(to, 2)
        expect(at.picture).toBeGreaterThan(to - 0.02)
        expect(at.picture).toBeLessThan(to + 0.02)
      }
      await page.locator('video').evaluate((film: HTMLVideoElement) => film.play())
      await plays(page, 0.2 * 120)
      await page.goBack()
    })
  }
})
