import { join } from 'node:path'
import { expect } from '@playwright/test'
import { household, test } from './app'
import { encode } from './demo'
import { sentFile } from './household'
import { seekTo } from './matrix'
import { Media } from './media'

const media = new Media()
const home = household(undefined, { ffmpeg: true })
test.afterAll(() => media.remove())

/** The film has a flash, a beep and a subtitle at every 48th frame, which is this many seconds apart. */
const PERIOD = 2.002
const SECONDS = 7200

function twoHours(name: string, picture: string): string {
  const clock = (seconds: number) =>
    new Date(Math.round(seconds * 1000)).toISOString().slice(11, 23).replace('.', ',')
  const cues = Array.from(
    { length: Math.floor(SECONDS / PERIOD) },
    (_, n) => `${n + 1}\n${clock(n * PERIOD)} --> ${clock(n * PERIOD + 0.5)}\nFlash ${n}\n\n`,
  )
  const tracks = join(media.dir, 'tracks.mkv')
  const flashes = "color=s=64x36:r=24000/1001,drawbox=c=white:t=fill:enable='lt(mod(n,48),12)'"
  const beeps = 'sine=f=1000:r=48000:d=0.2,apad=whole_len=96096,aloop=-1:96096'
  const input = `-v error -f lavfi -i ${flashes} -f lavfi -i ${beeps} -t ${SECONDS}`
  encode(tracks, `${input} ${picture} -bf 2 -g 61 -c:a eac3 -b:a 32k`.split(' '))
  const subtitles = media.write('flashes.srt', cues.join(''))
  return media.remux(name, ['-i', tracks, '-i', subtitles, '-disposition:s:0', 'forced'])
}

/**
 * Plays until the next flash. It returns by how many ms the beep and the subtitle begin after the flash, the
 * subtitle's text, and the film's time.
 */
async function nextFlash() {
  const film = document.querySelector<HTMLVideoElement & { analyser?: AnalyserNode }>('video')
  const pixel = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
  if (!film || !pixel) throw new Error('the page has no film')
  if (!film.analyser) {
    const context = new AudioContext()
    film.analyser = new AnalyserNode(context, { fftSize: 32768 })
    context.createMediaElementSource(film).connect(film.analyser)
  }
  const cue = () =>
    [...film.textTracks].flatMap((track) => [...(track.activeCues ?? [])] as VTTCue[])[0]
  await film.play()
  let [mediaTime, lastBlack, white] = [0, -Infinity, false]
  // A flash counts only if no frame was skipped before it, as happens on a busy machine.
  while (!white || mediaTime - lastBlack > 0.05) {
    mediaTime = await new Promise<number>((resolve) =>
      film.requestVideoFrameCallback((_, frame) => resolve(frame.mediaTime)),
    )
    pixel.drawImage(film, 0, 0, 1, 1)
    white = (pixel.getImageData(0, 0, 1, 1).data[0] ?? 0) > 128
    if (!white) lastBlack = mediaTime
  }
  // The browser shows frames and subtitles by the film's clock, which follows the sound that it plays.
  while (film.currentTime < mediaTime + 0.25) await new Promise(requestAnimationFrame)
  const samples = new Float32Array(film.analyser.fftSize)
  film.analyser.getFloatTimeDomainData(samples)
  const age = samples.length - samples.findIndex((sample) => Math.abs(sample) > 0.03)
  const beep = film.currentTime - age / film.analyser.context.sampleRate
  const { startTime = Infinity, text = '' } = cue() ?? {}
  return {
    sound: 1000 * (beep - mediaTime),
    subtitle: 1000 * (startTime - mediaTime),
    text,
    time: mediaTime,
  }
}

for (const [step, picture] of [
  ['sound', '-c:v libx264 -preset ultrafast'],
  ['picture', '-c:v mpeg4'],
] as const)
  test(`two hours with converted ${step}: sound and subtitles fit the picture after 20 seeks @long`, async ({
    page,
  }) => {
    const { owner } = home()
    const [id] = await owner.send([sentFile(twoHours(`Converted ${step}.mkv`, picture))])
    await owner.open(page, `/watch/${id}`)
    const film = page.locator('video')
    await expect(film).toHaveAttribute('data-step', step)
    await expect(film).toHaveJSProperty('readyState', 4)
    await page.evaluate(nextFlash)
    const worst = { sound: 0, subtitle: 0 }
    for (let n = 1; n <= 20; n++) {
      const place = await page.evaluate(seekTo, (n * 2753) % (SECONDS - 60))
      await expect
        .poll(() => film.evaluate((one: HTMLVideoElement) => !one.seeking && one.currentTime))
        .toBeCloseTo(place, -1)
      // A busy machine delays the reading of the sound now and then, so the median of three flashes counts.
      const flashes: Awaited<ReturnType<typeof nextFlash>>[] = []
      while (flashes.length < 3) flashes.push(await page.evaluate(nextFlash))
      for (const what of ['sound', 'subtitle'] as const) {
        const [, median = NaN] = flashes.map((flash) => Math.abs(flash[what])).sort((a, b) => a - b)
        expect(median, `ms between ${what} and picture at ${place} s`).toBeLessThanOrEqual(50)
        worst[what] = Math.max(worst[what], median)
      }
      const last = flashes[2]
      expect(last?.text).toBe(`Flash ${Math.round((last?.time ?? NaN) / PERIOD)}`)
    }
    process.stdout.write(
      `converted ${step}: sound ${worst.sound.toFixed(0)} ms, subtitles ${worst.subtitle.toFixed(0)} ms at most\n`,
    )
  })
