import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { choose, household, test } from './app'
import { sentFile } from './household'
import { Media } from './media'
import { leave } from './screen'

const media = new Media()
test.afterEach(({ page }) => leave(page))
test.afterAll(() => media.remove())
test.slow()

const PICTURE = '-f lavfi -i color=0x203040:160x90:5:d=120'
const H264 = '-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10'
const tone = (hertz: number) => `-f lavfi -i sine=${hertz}:r=48000:d=120`

function make(name: string, args: string): string {
  const path = join(media.dir, name)
  execFileSync('ffmpeg', ['-v', 'error', ...args.split(' '), path])
  return path
}

let [episode, undecodable] = [0, 0]
const home = household(
  async ({ owner }) => {
    const lines = media.write('lines.srt', '1\n00:00:00,000 --> 00:02:00,000\nGood evening\n')
    const tracks =
      '-c:a flac -c:s srt -metadata:s:a language=jpn -metadata:s:s language=eng -disposition:s default'
    const camera = make(
      'Camera.mp4',
      `${PICTURE} ${tone(500)} ${H264} -c:a pcm_s16le -ar 8000 -movflags +faststart -f mov`,
    )
    writeFileSync(camera, readFileSync(camera, 'latin1').replace('sowt', 'zzzz'), 'latin1')
    const files = [
      make('Far Shore S01E01.mkv', `${PICTURE} ${tone(500)} -i ${lines} ${H264} ${tracks}`),
      camera,
      make('Far Shore S01E01.fr.ac3', `${tone(2000)} -b:a 64k`),
    ]
    ;[episode = 0, undecodable = 0] = await owner.send(files.map((path) => sentFile(path)))
  },
  { ffmpeg: true },
)

/** Returns a function that tells the loudest frequency that the film plays, to 500 Hz. */
async function listen(page: Page) {
  const analyser = await page.locator('video').evaluateHandle((film: HTMLVideoElement) => {
    const context = new AudioContext()
    const analyser = context.createAnalyser()
    context.createMediaElementSource(film).connect(analyser)
    void film.play()
    return analyser
  })
  return () =>
    analyser.evaluate((analyser) => {
      const levels = new Float32Array(analyser.frequencyBinCount)
      analyser.getFloatFrequencyData(levels)
      const hertz =
        (levels.indexOf(Math.max(...levels)) * analyser.context.sampleRate) / analyser.fftSize
      return Math.round(hertz / 500) * 500
    })
}

test('an episode starts with its default subtitles, and plays the dub beside it @long', async ({
  page,
}) => {
  const film = page.locator('video')
  await home().owner.open(page, `/watch/${episode}?t=30`)
  await expect
    .poll(() =>
      film.evaluate((film: HTMLVideoElement) =>
        [...film.textTracks].some((track) => track.activeCues?.length),
      ),
    )
    .toBe(true)
  await choose(page, 'Audio', 'French')
  await expect(film).toHaveAttribute('data-step', 'sound')
  const heard = await listen(page)
  await expect.poll(heard).toBe(2000)
  await page.mouse.move(200, 200)
  await choose(page, 'Audio', 'Japanese')
  await expect(film).toHaveAttribute('data-step', 'direct')
  await expect.poll(heard).toBe(500)
})

test('a film whose sound nothing decodes plays its picture, and says why @long', async ({
  page,
}) => {
  const film = page.locator('video')
  await home().owner.open(page, `/watch/${undecodable}`)
  await expect(page.getByText('cannot decode the sound')).toBeVisible()
  await film.evaluate((film: HTMLVideoElement) => film.play())
  await expect
    .poll(() => film.evaluate((film: HTMLVideoElement) => film.currentTime))
    .toBeGreaterThan(3)
  await expect(film).toHaveAttribute('data-step', 'sound')
})
