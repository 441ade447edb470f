import { expect, test } from '@playwright/test'
import type { Schemas } from '../../src/lib/api.gen'
import { Household, sentFile } from '../household'
import { type Clip, clips, makeClip, seekTo } from '../matrix'
import { Media } from '../media'
import { WebKit } from './browser'
import { clipNamed, COUNTING, moves } from './watch'

const media = new Media()
let home: Household
let webkit: WebKit

const hasOwnHLS = () => test.info().project.name === 'own HLS'

/** Takes away what an iPhone lacks. */
function actAsIPhone() {
  Reflect.deleteProperty(window, 'MediaSource')
  const film = document.createElement('video')
  const canPlay = film.canPlayType.bind(film)
  HTMLMediaElement.prototype.canPlayType = (type) =>
    type.includes('matroska') ? '' : canPlay(type)
}

/** While WebKitGTK is busy with painting, it reports no width for a film, and a canvas gets none of its frames. */
function paintLess() {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(`video { width: 160px !important; height: 90px !important }
    * { animation: none !important; transition: none !important; text-shadow: none !important; box-shadow: none !important }`)
  document.adoptedStyleSheets = [sheet]
}

test.beforeAll(async () => {
  home = await Household.start({ ffmpeg: true })
  webkit = await WebKit.start()
  await webkit.goto(await home.owner.loginLink())
  await webkit.click('//button[contains(., "Log in as")]')
  await expect.poll(() => webkit.evaluate(() => document.querySelector('nav') !== null)).toBe(true)
  await webkit.evaluate(paintLess)
  if (hasOwnHLS()) await webkit.evaluate(actAsIPhone)
})

test.afterEach(() => webkit.evaluate(() => history.pushState(null, '', '/trash')))

test.afterAll(async () => {
  await home.stop()
  await webkit.stop()
  media.remove()
})

/** Makes all segments of a film. On a busy machine ffmpeg is slower than the film, and WebKitGTK then drops the frames. */
async function convertAhead(id: number): Promise<void> {
  const { owner } = home
  await expect(async () => {
    const plan = await owner.call<Schemas['PlaybackPlan']>(
      `GET /api/files/${id}/playback-plan?can=hls`,
    )
    const get = (part: string) =>
      owner.api.get(`/api/files/${id}/converted/${plan.steps[0]?.version}/${part}`, {
        failOnStatusCode: true,
      })
    const playlist = await (await get('index.m3u8?viewer=ahead')).text()
    for (const segment of playlist.match(/^\d.*/gm) ?? []) await get(segment)
  }).toPass()
}

/** Sends a clip with subtitles, and presses its card. The browser plays sound only after a press, and gets no second one. */
async function open(clip: Clip): Promise<number> {
  const folder = await home.owner.addFolder(test.info().testId)
  const subtitles = media.write(clip.file.replace(/\w+$/, 'forced.srt'), COUNTING)
  const [id = 0] = await home.owner.send(
    [sentFile(makeClip(media, clip)), sentFile(subtitles)],
    folder,
  )
  if (stepOf(clip) === 'picture') await convertAhead(id)
  await webkit.evaluate((path) => history.pushState(null, '', path), `/folder/${folder}`)
  await webkit.click(`//a[@data-card][@href="/watch/${id}"]`)
  return id
}

function source() {
  const film = document.querySelector('video')
  return { step: film?.dataset.step, address: film?.currentSrc }
}

/** Returns the step that a clip needs. WebKitGTK has more decoders than Chromium. */
function stepOf({ file, step }: Clip): string {
  if (step === 'picture' && !file.includes('hevc')) return step
  if (/dts|truehd/.test(file)) return 'sound'
  return file.includes('late-start') || (hasOwnHLS() && file.endsWith('.mkv'))
    ? 'container'
    : 'direct'
}

for (const clip of clips)
  test(`${clip.file} plays`, async () => {
    await open(clip)
    await moves(webkit, clip, 0, 3)
    await moves(webkit, clip, await webkit.evaluate(seekTo, 17), 2)
    const { step, address } = await webkit.evaluate(source)
    expect(step).toBe(stepOf(clip))
    if (step !== 'direct') expect(address).toMatch(hasOwnHLS() ? /index\.m3u8/ : /^blob:/)
  })

test('"Copy stream link" copies an address that sends the film', async () => {
  const CONTROL = '\uE009'
  const id = await open(clipNamed('download-h264-aac.mp4'))
  await expect.poll(() => webkit.evaluate(source)).toMatchObject({ step: 'direct' })
  await webkit.press('k') // a paused film keeps its controls
  await webkit.click('//button[@aria-label="More"]')
  await webkit.click('//*[@role="menuitem"][contains(., "Share")]')
  await webkit.click('//*[@role="menuitem"][contains(., "Copy stream link")]')
  const text = () => webkit.evaluate(() => document.body.innerText)
  await expect.poll(text).toMatch(/Copied the link|link is ready|does not allow/)
  // On a busy machine the link comes after the press, and a button offers it.
  if ((await text()).includes('link is ready'))
    await webkit.click('//button[. = "Copy stream link"]')
  expect(await text()).not.toContain('does not allow')

  await webkit.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus())
  await webkit.press(CONTROL, 'v')
  const pasted = () => webkit.evaluate(() => document.querySelector('textarea')?.value ?? '')
  await expect.poll(pasted).toContain(`${home.demo.ready.url}/`)
  const film = await (await fetch(await pasted())).arrayBuffer()
  expect(film.byteLength).toBe((await home.owner.file(id)).file_size)
})
