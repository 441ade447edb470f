import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { button, choose, forgiveFailedRequests, household, press, test, toasts } from './app'
import { check } from './axe'
import { encode } from './demo'
import { type Household, sentFile } from './household'
import { Media, NOISE } from './media'
import { leave, plays, seeksExactly, video } from './screen'

const media = new Media()
test.beforeEach(({ page }) => seeksExactly(page))
test.afterAll(() => media.remove())
test.afterEach(({ page }) => leave(page))

/** Makes a film of ten minutes whose first frame in every fourth second is white. Its B-frames are decoded 0.4 s early. */
function flashes(name: string, codecs: string): string {
  const picture = "color=s=16x16:r=5,geq=lum='255*not(mod(N,20))':cb=128:cr=128,scale=160x90"
  encode(join(media.dir, name), [
    ...['-v', 'error', '-f', 'lavfi', '-i', picture, '-f', 'lavfi', '-i', NOISE],
    ...`-t 600 -g 10 -pix_fmt yuv420p -b:a 32k ${codecs}`.split(' '),
  ])
  return join(media.dir, name)
}

const H264 = '-c:v libx264 -preset ultrafast -bf 3 -b-pyramid normal'

let [dolby, divx, both] = [0, 0, 0]

async function fill({ owner }: Household) {
  ;[dolby = 0, divx = 0, both = 0] = await owner.send([
    sentFile(flashes('Dolby.mkv', `${H264} -c:a ac3`)),
    sentFile(flashes('DivX.avi', '-c:v mpeg4 -c:a mp2')),
    sentFile(media.episode('Both.mkv')),
  ])
}

const element = (page: Page) => page.locator('video')
const hasStep = (page: Page, step: string) =>
  expect(element(page)).toHaveAttribute('data-step', step)
const seek = (page: Page, to: number) => page.getByRole('slider', { name: 'Seek' }).fill(String(to))

/** Opens a film, and starts it. */
async function play(home: Household, page: Page, id: number, from = 0) {
  await home.owner.open(page, `/watch/${id}?t=${from}`)
  // Until its plan has come, the film plays directly.
  await expect(element(page)).toHaveAttribute('data-step', /./)
  await expect(element(page)).toHaveJSProperty('readyState', 4)
  // A key would pause a film that has begun by itself meanwhile. Another step may cancel this call.
  await element(page).evaluate((film: HTMLVideoElement) => void film.play().catch(() => undefined))
}

/** Returns whether the paused film is white at a second. */
async function isWhiteAt(page: Page, time: number): Promise<boolean> {
  return element(page).evaluate(async (film: HTMLVideoElement, time) => {
    const shown = new Promise((resolve) => film.requestVideoFrameCallback(resolve))
    const sought = new Promise((resolve) => film.addEventListener('seeked', resolve))
    film.currentTime = time
    await Promise.all([shown, sought])
    const context = new OffscreenCanvas(1, 1).getContext('2d')
    context?.drawImage(film, 0, 0, 1, 1)
    return (context?.getImageData(0, 0, 1, 1).data[0] ?? 0) > 128
  }, time)
}

test.describe('with ffmpeg', () => {
  const home = household(fill, { ffmpeg: true })

  test('a converted film has the times of the file, wherever it starts', async ({ page }) => {
    // ffmpeg starts with the request for the playlist, which must not wait for hls.js.
    const playlistAsked = page.waitForRequest(/index\.m3u8/)
    await page.route('**/assets/hls-*.js', (route) => playlistAsked.then(() => route.continue()))
    const libraryAsked = page.waitForRequest('**/assets/hls-*.js')
    await play(home(), page, dolby, 101)
    await libraryAsked
    await hasStep(page, 'sound')
    await plays(page, 101)
    await press(page, 'k')
    for (const flash of [400, 20]) {
      const around = []
      for (const by of [-0.02, 0.02, 0.22]) around.push(await isWhiteAt(page, flash + by))
      expect(around).toEqual([false, true, false])
    }

    await press(page, 'i')
    const stats = page.getByRole('complementary', { name: 'Stats' })
    await expect(stats).toContainText(/Converted sound.*Converted by/)
    await check(page, 'stats of a converted film')
    await button(stats, 'Converted picture').click()
    await hasStep(page, 'picture')
    await press(page, 'k')
    await plays(page, 20)

    const stopped = page.waitForResponse(/converted\/stop/)
    await page.getByRole('link', { name: 'Back to the library' }).click()
    expect((await stopped).status()).toBe(204)
  })

  test('a guest plays a converted film from a later minute, without scripts', async ({ page }) => {
    const { url } = await home().owner.call<{ url: string }>('POST /api/links', { file_id: dolby })
    await page.goto(url)
    await check(page, 'public link of a converted film')
    await page.getByLabel('Start at minute').fill('7')
    await button(page, 'Play').click()
    await page.waitForURL(/minute=7/)
    await element(page).evaluate((film: HTMLVideoElement) => film.play())
    await plays(page)
    await expect(element(page)).not.toHaveJSProperty('webkitAudioDecodedByteCount', 0)
    const source = await element(page).evaluate((film: HTMLVideoElement) => film.currentSrc)
    expect(source).toMatch(/copy-stereo0\/stream.mp4\?start=420/)
    // The stream's clock begins at 0, so that the shifted subtitles fit.
    expect(
      await element(page).evaluate((film: HTMLVideoElement) => film.played.start(0)),
    ).toBeLessThan(0.1)
  })

  test('a browser that promises a decoder and stays silent gets converted sound @long', async ({
    page,
  }) => {
    await page.addInitScript(() => (HTMLMediaElement.prototype.canPlayType = () => 'maybe'))
    // The note stays only for seconds, so the page itself looks for it.
    await page.addInitScript(() =>
      new MutationObserver(() => {
        if (
          document.querySelector('main')?.textContent.includes('This browser played no sound, so')
        )
          document.documentElement.dataset.noted = ''
      }).observe(document, { childList: true, characterData: true, subtree: true }),
    )
    await play(home(), page, dolby, 50)
    await expect(page.locator('html[data-noted]')).toBeAttached()
    await hasStep(page, 'sound')
    // The silent film may play on until the converted one has come.
    await expect(element(page)).not.toHaveJSProperty('webkitAudioDecodedByteCount', 0)
    await plays(page, 51)
  })

  test('a film continues after a busy converter, and after another output @long', async ({
    page,
    faults,
  }) => {
    await play(home(), page, divx)
    await hasStep(page, 'picture')
    await plays(page)
    let refusal: [number, string] | undefined = [503, 'converter_busy']
    await page.route(/\.m4s/, (route) => {
      if (refusal === undefined) return route.continue()
      const [status, code] = refusal
      return route.fulfill({ status, json: { code, detail: 'All nodes are busy.' } })
    })
    await page.route(/index\.m3u8/, (route) => {
      refusal = undefined
      return route.continue()
    })
    await seek(page, 300)
    await expect(page.getByText('All nodes are busy. Your film will resume')).toBeVisible()
    await check(page, 'busy converter')
    const loaded = page.waitForRequest(/index\.m3u8.*start=300/)
    refusal = [409, 'output_changed']
    await loaded
    await plays(page, 300)
    forgiveFailedRequests(faults)
  })

  test('a film that is cut off says so where it ends, and plays before that @long', async ({
    page,
    faults,
  }) => {
    const whole = readFileSync(join(media.dir, 'Dolby.mkv'))
    const half = media.write('Half.mkv', whole.subarray(0, whole.length / 2))
    const [id = 0] = await home().owner.send([sentFile(half)])
    await play(home(), page, id)
    await seek(page, 500)
    await expect(page.getByRole('alert')).toContainText('This film is damaged')
    await check(page, 'damaged film')
    await seek(page, 100)
    await plays(page, 100)
    forgiveFailedRequests(faults)
  })

  test('a phone gets a lower quality at the same position @long', async ({ page }) => {
    const large = flashes('Large.mp4', `${H264} -c:a aac -t 180 -r 2 -s 854x480`)
    const [id = 0] = await home().owner.send([sentFile(large)])
    await page.setViewportSize({ width: 360, height: 740 })
    await play(home(), page, id, 30)
    await hasStep(page, 'direct')
    await press(page, 'k')
    await choose(page, 'Quality', '360p · 0.7 Mbit/s')
    await expect(element(page)).toHaveJSProperty('videoHeight', 360)
    await expect.poll(async () => (await video(page))?.time).toBeGreaterThan(29.9)
    await expect(button(page, 'Full screen')).toBeInViewport({ ratio: 1 })
    await check(page, 'quality')
    await press(page, 'k')
    await plays(page, 30)
  })

  test('the seek bar has previews, for the pointer and for a held key', async ({ page }) => {
    await play(home(), page, both)
    await press(page, 'k')
    const preview = page.locator('output img')
    const bar = page.getByRole('slider', { name: 'Seek' })
    // A preview is made only of what is in the cache.
    let x = 200
    await expect(async () => {
      await bar.hover({ position: { x: (x += 20), y: 10 } })
      await expect(preview).toBeVisible({ timeout: 5_000 })
    }).toPass()
    await expect(preview).not.toHaveJSProperty('naturalWidth', 0)
    await check(page, 'seek preview')
    await page.mouse.move(600, 300)
    await expect(preview).toHaveCount(0)

    const before = (await video(page))?.time ?? 0
    await page.keyboard.down('l')
    await page.keyboard.down('l')
    await page.keyboard.up('l')
    await expect.poll(async () => (await video(page))?.time).toBeCloseTo(before + 20, 0)
  })
})

test.describe('without ffmpeg @long', () => {
  const home = household(fill)

  test('the player plays what it can, and says what to install', async ({ page }) => {
    await play(home(), page, dolby)
    await expect(page.getByText(/No sound\..*Install ffmpeg/)).toBeVisible()
    await hasStep(page, 'direct')
    await check(page, 'no sound')

    await play(home(), page, both)
    await press(page, 'k')
    await choose(page, 'Audio', 'French (only in VLC)')
    await expect(toasts(page)).toContainText('cannot decode this audio track')

    await home().owner.open(page, `/watch/${divx}`)
    await expect(page.getByRole('alert')).toContainText(/cannot play this file.*Install ffmpeg/)
  })
})
