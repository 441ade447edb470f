import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { button, choose, household, press, test } from './app'
import { check } from './axe'
import { sentFile } from './household'
import { Media, NOISE } from './media'
import { leave, video } from './screen'

const media = new Media()
test.afterEach(({ page }) => leave(page))
test.afterAll(() => media.remove())

/** A white box from each odd second to the next even one, in turns at the left and at the right. */
const BOXES = join(import.meta.dirname, '../../internal/testkit/clips/pgs/testdata/boxes.sup')

/** Makes a film of two minutes with these subtitles: English, English forced, French PGS, German VobSub. */
function film(name: string, sound: string): object {
  const full = media.write(
    'full.srt',
    '1\n00:00:02,000 --> 00:01:10,000\nA long sign\n\n2\n00:01:00,000 --> 00:01:02,000\n<i>Tom</i> & <script>\n\n3\n00:01:40,000 --> 00:01:42,000\nMuch later\n',
  )
  const forced = media.write('forced.srt', '1\n00:00:00,000 --> 00:02:00,000\nNorth Pole\n')
  const words = (text: string) => text.split(' ')
  execFileSync('ffmpeg', [
    ...words('-v error -copyts -f lavfi -i color=0x203040:160x90:5:d=120'),
    ...words(`-f lavfi -i ${NOISE}:d=120`),
    ...['-i', full, '-i', forced, '-fix_sub_duration', '-i', BOXES],
    ...words('-map 0 -map 1 -map 2 -map 3 -map 4 -map 4 -c:s copy -c:s:1 ass -c:s:3 dvdsub'),
    ...words(`-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10 -c:a ${sound} -b:a 32k`),
    ...words('-metadata:s language=eng -disposition:s:1 forced'),
    ...words('-metadata:s:s:2 language=fre -metadata:s:s:3 language=ger'),
    join(media.dir, name),
  ])
  return sentFile(join(media.dir, name))
}

test.slow()

let [direct, converted] = [0, 0]
const home = household(
  async ({ owner }) => {
    ;[direct = 0, converted = 0] = await owner.send([
      film('Direct.mkv', 'flac'),
      film('Converted.mkv', 'ac3'),
    ])
  },
  { ffmpeg: true },
)

test.beforeEach(async () => {
  for (const id of [direct, converted])
    await home().owner.call(`PATCH /api/files/${id}/tracks`, { forget: true })
})

const element = (page: Page) => page.locator('video')
const hasStep = (page: Page, step: string) =>
  expect(element(page)).toHaveAttribute('data-step', step)

/** Opens a film, and pauses it. */
async function open(page: Page, id: number, step: string) {
  await home().owner.open(page, `/watch/${id}?t=1`)
  await hasStep(page, step)
  await expect(element(page)).toHaveJSProperty('readyState', 4)
  if (!(await video(page))?.paused) await press(page, 'k')
  await expect(element(page)).toHaveJSProperty('paused', true)
}

const seek = (page: Page, to: number) =>
  element(page).evaluate((film: HTMLVideoElement, to) => (film.currentTime = to), to)

const texts = (page: Page) =>
  element(page).evaluate((film: HTMLVideoElement) =>
    [...film.textTracks].flatMap((track) =>
      [...(track.activeCues ?? [])].map((cue) => (cue as VTTCue).getCueAsHTML().textContent),
    ),
  )

/** Returns the boxes that the canvas or the film itself shows. */
const boxes = (page: Page, on: 'canvas' | 'video') =>
  page.locator(`main ${on}`).evaluate((source: HTMLCanvasElement) => {
    const context = new OffscreenCanvas(160, 90).getContext('2d', { willReadFrequently: true })
    context?.drawImage(source, 0, 0, 160, 90)
    const isWhite = (x: number) => (context?.getImageData(x, 75, 1, 1).data[0] ?? 0) > 150
    return [isWhite(40) && 'left', isWhite(120) && 'right'].filter(Boolean).join()
  })

async function shows(page: Page, time: number, read: (page: Page) => unknown, want: unknown) {
  await seek(page, time)
  await expect.poll(() => read(page)).toEqual(want)
}

for (const step of ['direct', 'sound']) {
  test(`forced lines, text and PGS appear after each seek (${step})${step === 'direct' ? '' : ' @long'}`, async ({
    page,
  }) => {
    await open(page, step === 'direct' ? direct : converted, step)
    await shows(page, 5, texts, ['North Pole'])

    await choose(page, 'Subtitles', 'English')
    await shows(page, 60.04, texts, ['A long sign', 'Tom & <script>'])
    await check(page, `subtitles as text, ${step}`)
    await shows(page, 59.96, texts, ['A long sign'])
    await shows(page, 101, texts, ['Much later'])
    await button(page, 'Subtitles').click()
    await check(page, 'menu of subtitles')
    await page.getByRole('menuitem', { name: 'Size and delay…' }).click()
    await button(page, '+1 s: subtitles later').click()
    await shows(page, 102.5, texts, ['Much later'])
    await shows(page, 100.5, texts, [])

    await choose(page, 'Subtitles', 'French')
    const drawn = (page: Page) => boxes(page, 'canvas')
    await shows(page, 21.04, drawn, 'left')
    await check(page, `subtitles as PGS, ${step}`)
    await shows(page, 20.96, drawn, '')
    await shows(page, 3.5, drawn, 'right')
    await shows(page, 29.5, drawn, 'left')
    await hasStep(page, step)
  })
}

test('VobSub is burnt in, and the choice for a film goes before the languages @long', async ({
  page,
}) => {
  await home().owner.open(page, '/settings#languages')
  await choose(page, 'Subtitles: Add a language', 'German')
  const stored = page.waitForResponse((r) => r.request().postData()?.includes('always') ?? false)
  await button(page, 'Always').click()
  await stored
  await check(page, 'settings with languages')

  await open(page, direct, 'picture')
  const burnt = (page: Page) => boxes(page, 'video')
  await shows(page, 23.5, burnt, 'right')
  await check(page, 'subtitles as VobSub')
  await shows(page, 24.5, burnt, '')

  await choose(page, 'Subtitles', 'English')
  await hasStep(page, 'direct')
  await open(page, direct, 'direct')
  await shows(page, 30, texts, ['A long sign'])
})
