import { expect, type Page } from '@playwright/test'
import { collectFaults, household, test } from './app'
import { Firefox } from './firefox'
import { sentFile } from './household'
import { type Clip, clips, type Evaluate, makeClip, playsWell } from './matrix'
import { Media } from './media'
import { SMALL_WINDOW } from './screen'

const media = new Media()
const home = household(undefined, { ffmpeg: true })
test.afterAll(() => media.remove())

/** Sends a clip to the bot as a file, and returns the path of its page. */
async function send(clip: Clip): Promise<string> {
  const [id] = await home().owner.send([sentFile(makeClip(media, clip))])
  return `/watch/${id}`
}

test.describe('Chromium', () => {
  // All clips use one tab, which loads and compiles the app only once.
  let page: Page
  const faults: string[] = []
  test.beforeAll(async ({ browser }) => {
    page = await browser.newPage({ viewport: SMALL_WINDOW })
    collectFaults(page.context(), faults)
  })
  test.afterAll(() => page.close())

  for (const clip of clips)
    test(`${clip.file} plays: ${clip.step}${clip.typical ? '' : ' @long'}`, async () => {
      await home().owner.open(page, await send(clip))
      await playsWell(page.evaluate.bind(page) as Evaluate, clip, clip.step)
      // On a busy machine a segment may take too long. The player then asks again.
      expect(faults.filter((one) => !/status of 504 .+\/converted\//.test(one))).toEqual([])
    })
})

test.describe('Firefox @long', () => {
  let firefox: Firefox
  test.beforeAll(async () => {
    firefox = await Firefox.start()
    await firefox.goto(await home().owner.loginLink())
    await firefox.evaluate(async () => {
      const wait = () => new Promise((resolve) => setTimeout(resolve, 100))
      const button = () =>
        [...document.querySelectorAll('button')].find((one) => /log in as/i.test(one.innerText))
      while (!button()) await wait()
      button()?.click()
      while (!document.querySelector('nav')) await wait()
    })
  })
  test.afterAll(() => firefox.stop())

  /** The steps that differ from those in Chromium. Firefox decodes HEVC, but no High 10, and is given no MKV. */
  const steps: Partial<Record<string, string>> = {
    'download-high10-flac.mkv': 'picture',
    'download-hevc-aac.mkv': 'container',
    'download-av1-opus.mkv': 'container',
    'camera-h264-pcm.mov': 'sound', // direct play is silent, which the player notices
  }

  for (const clip of clips) {
    const step = steps[clip.file] ?? clip.step
    test(`${clip.file} plays: ${step}`, async () => {
      await firefox.goto(home().demo.ready.url + (await send(clip)))
      await playsWell(firefox.evaluate.bind(firefox), clip, step)
    })
  }
})
