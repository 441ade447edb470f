import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { button, choose, forgiveFailedRequests, household, press, test, toasts } from './app'
import { check } from './axe'
import { sentFile } from './household'
import { Media, NOISE } from './media'
import { leave, video } from './screen'

const media = new Media()
test.afterEach(({ page }) => leave(page))
test.afterAll(() => media.remove())

const SPOKEN = 'The last ferry leaves at nine.'
/** Its area has the shape 4:3, and the film has 16:9. */
const SCRIPT = String.raw`[Script Info]
ScriptType: v4.00+
PlayResX: 640
PlayResY: 480
ScaledBorderAndShadow: yes

[V4+ Styles]
Format: Name, Fontname, Fontsize, PrimaryColour, SecondaryColour, OutlineColour, Bold, Italic, ScaleX, ScaleY, Outline, Alignment, MarginV
Style: Default,A Missing Font,31,&H00FFFFFF,&H00FFFFFF,&H00000000,0,0,100,100,2,2,20
Style: Song,Arial,25,&H00FFFF00,&H00FFFFFF,&H00602000,0,-1,100,100,2,8,16
Style: Sign,Arial,36,&H0000FFFF,&H00FFFFFF,&H00000080,-1,0,100,100,2,5,0

[Events]
Format: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text
Dialogue: 0,0:00:00.50,0:00:20.00,Sign,,0,0,0,,{\an7\pos(400,150)\c&H203040&\p1}m 0 0 l 160 0 160 84 0 84
Dialogue: 1,0:00:01.00,0:00:20.00,Sign,,0,0,0,,{\pos(480,192)\frz8}HARBOUR
Dialogue: 0,0:00:02.00,0:00:20.00,Song,,0,0,0,,{\k200}Umi {\k400}no {\k400}uta
Dialogue: 0,0:00:02.50,0:00:20.00,Song,,0,0,0,,A song of the sea
Dialogue: 0,0:00:03.00,0:00:20.00,Default,,0,0,0,,{\fad(300,0)}${SPOKEN}
Dialogue: 0,0:00:30.00,0:00:32.00,Default,,0,0,0,,{\fnx";display:none;"}<img src=x> & Tom
Dialogue: 0,0:00:40.00,0:00:42.00,Default,,0,0,0,,{\fad(soon,late)}Damaged
Dialogue: 0,0:00:50.00,0:01:50.00,Sign,,0,0,0,,{\move(0,100,640,100)}Ship
`

function film(name: string, sound: string): object {
  execFileSync('ffmpeg', [
    ...`-v error -f lavfi -i color=0x507090:160x90:5:d=120 -f lavfi -i ${NOISE}:d=120`.split(' '),
    ...['-i', media.write('inner.ass', SCRIPT)],
    ...`-c:v libx264 -preset ultrafast -g 10 -c:a ${sound} -b:a 32k -c:s copy`.split(' '),
    ...['-metadata:s', 'language=eng', join(media.dir, name)],
  ])
  return sentFile(join(media.dir, name))
}

let direct = 0
const home = household(
  async ({ owner }) => {
    ;[direct = 0] = await owner.send([
      film('Ferry.mkv', 'flac'),
      sentFile(media.write('Ferry.de.ass', Buffer.from(`\ufeff${SCRIPT}`, 'utf16le'))),
      sentFile(media.write('Ferry.fr.srt', `1\n00:00:03,000 --> 00:00:20,000\n${SPOKEN}\n`)),
    ])
  },
  { ffmpeg: true },
)

test.beforeEach(() => home().owner.call(`PATCH /api/files/${direct}/tracks`, { forget: true }))

const layer = (page: Page) => page.locator('[data-subtitles]')
const styled = (page: Page, text: string) => page.locator('.ASS-dialogue').getByText(text)
const plain = (page: Page, text: string) => layer(page).locator('p').getByText(text)
const set = (page: Page, values: Partial<Pick<HTMLVideoElement, 'currentTime' | 'playbackRate'>>) =>
  page.locator('video').evaluate((film, values) => void Object.assign(film, values), values)
const boxOf = (one: Locator) =>
  one.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect)

async function open(page: Page, id: number, language: string) {
  await home().owner.open(page, `/watch/${id}?t=1`)
  await expect(page.locator('video')).toHaveJSProperty('readyState', 4)
  if (!(await video(page))?.paused) await press(page, 'k')
  await choose(page, 'Subtitles', language)
  await set(page, { currentTime: 5 })
}

/** Returns the middle and the bottom of a line as parts of the picture, which fills the page's width. */
async function placeOf(page: Page, line: Locator) {
  const [own, film] = [await boxOf(line), await boxOf(page.locator('video'))]
  const partOf = (y: number) => 0.5 + (y - film.height / 2) / ((film.width * 9) / 16)
  return {
    x: (own.x + own.width / 2) / film.width,
    y: partOf(own.y + own.height / 2),
    bottom: partOf(own.bottom),
  }
}

const isAbove = (upper: Locator, lower: Locator) =>
  expect(async () =>
    expect((await boxOf(upper)).bottom).toBeLessThan((await boxOf(lower)).top + 1),
  ).toPass()

const signIsInPlace = (page: Page) =>
  expect
    .poll(() => placeOf(page, styled(page, 'HARBOUR')))
    .toMatchObject({ x: expect.closeTo(0.75, 2), y: expect.closeTo(0.4, 2) })

async function staysInAnUprightPicture(page: Page, line: Locator) {
  await page.setViewportSize({ width: 390, height: 844 })
  await expect
    .poll(async () => Math.abs((await placeOf(page, line)).bottom - 0.95))
    .toBeLessThan(0.025)
}

for (const source of ['a track', 'a file @long', 'a converted film @long'])
  test(`ASS keeps its places, colours and times: ${source}`, async ({ page }) => {
    const [id = 0] = source.includes('converted')
      ? await home().owner.send([film('Other.mkv', 'ac3')])
      : [direct]
    await open(page, id, source.includes('file') ? 'German' : 'English')
    await signIsInPlace(page)
    await expect(styled(page, 'HARBOUR')).toHaveCSS('color', 'rgb(255, 255, 0)')
    await expect(styled(page, 'Umi')).toHaveCSS('color', 'rgb(0, 255, 255)')
    await expect(styled(page, 'uta')).toHaveCSS('color', 'rgb(255, 255, 255)')
    await expect(plain(page, SPOKEN)).toHaveCount(0)
    // The shadow and the outline take their direction from the letters, as Arabic and Hebrew need it.
    for (const pseudo of ['before', 'after'] as const)
      await expect(styled(page, SPOKEN)).toHaveCSS('unicode-bidi', 'plaintext', { pseudo })
    await isAbove(page.locator('h1'), styled(page, 'Umi'))
    await isAbove(styled(page, SPOKEN), button(page, 'Play'))
    if (source === 'a track') await check(page, 'styled subtitles')
    await page.setViewportSize({ width: 1000, height: 800 })
    await signIsInPlace(page)
    await isAbove(styled(page, 'Umi'), styled(page, 'A song'))
    await staysInAnUprightPicture(page, styled(page, SPOKEN))
    await signIsInPlace(page)

    await set(page, { currentTime: 41 })
    await expect(plain(page, 'Damaged')).toBeVisible()

    await set(page, { currentTime: 60, playbackRate: 4 })
    await press(page, 'k')
    await expect.poll(async () => (await video(page))?.time).toBeGreaterThan(62)
    await press(page, 'k')
    await expect(async () => {
      const time = (await video(page))?.time ?? 0
      expect((await placeOf(page, styled(page, 'Ship'))).x).toBeCloseTo((time - 50) / 60, 2)
    }).toPass()

    await set(page, { currentTime: 30.03 })
    await expect(styled(page, '<img src=x> & Tom')).toBeVisible()
    await press(page, ']')
    await expect(layer(page)).toHaveText('')
  })

test('plain lines avoid the controls and messages, and replace ASS if assjs does not load', async ({
  page,
  faults,
}) => {
  await page.route('**/subtitle-styled-*', (route) => route.abort())
  const failed = page.waitForEvent('requestfailed', (one) => one.url().includes('subtitle-styled'))
  await open(page, direct, 'German')
  await failed
  await expect(plain(page, 'HARBOUR')).toBeVisible()

  await choose(page, 'Subtitles', 'Off')
  await press(page, 'c')
  await isAbove(plain(page, SPOKEN), toasts(page))
  await isAbove(plain(page, SPOKEN), button(page, 'Play'))
  await check(page, 'plain subtitles')
  await staysInAnUprightPicture(page, plain(page, SPOKEN))
  forgiveFailedRequests(faults)
})

test('ASS stays in full screen, and picture in picture gets the text @long', async ({ page }) => {
  await open(page, direct, 'German')
  await press(page, 'f')
  await expect(page.locator(':fullscreen')).toBeAttached()
  await signIsInPlace(page)
  await page.locator('video').evaluate(async (film: HTMLVideoElement) => {
    await film.requestPictureInPicture()
  })
  await expect(layer(page)).toBeHidden()
  await expect(page.locator('video')).not.toHaveAttribute('data-own-lines')
  await page.evaluate(() => document.exitPictureInPicture())
  await signIsInPlace(page)
})
