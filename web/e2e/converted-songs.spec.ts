import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { household, test } from './app'
import { encode } from './demo'
import { sentFile } from './household'
import { Media, NOISE } from './media'

const media = new Media()
test.afterAll(() => media.remove())

let ids: number[] = []

const home = household(
  async ({ owner }) => {
    const files = Object.entries({ 'Apple.m4a': 'alac', 'Windows.wma': 'wmav2' })
    for (const [name, codec] of files)
      encode(join(media.dir, name), [
        ...['-v', 'error', '-f', 'lavfi', '-i', NOISE],
        ...`-t 120 -ar 44100 -c:a ${codec}`.split(' '),
      ])
    ids = await owner.send(files.map(([name]) => sentFile(join(media.dir, name))))
  },
  { ffmpeg: true },
)

/** Starts the song, and waits until it has played past a second. */
async function hears(page: Page, second: number) {
  const song = page.locator('audio').first()
  await expect(song).toHaveJSProperty('readyState', 4)
  await song.evaluate((audio: HTMLAudioElement) => audio.play())
  await expect
    .poll(() => song.evaluate((audio: HTMLAudioElement) => audio.currentTime))
    .toBeGreaterThan(second)
}

test('songs that the browser cannot decode are converted, and can be sought', async ({ page }) => {
  const [apple = 0, windows = 0] = ids
  await home().owner.open(page, `/watch/${apple}`)
  await hears(page, 0.1)
  await page.getByRole('slider', { name: 'Seek' }).fill('100')
  await hears(page, 100.1)
  const link = await home().owner.call<{ url: string }>('POST /api/links', { file_id: windows })
  await page.goto(link.url)
  await hears(page, 0.1)
})
