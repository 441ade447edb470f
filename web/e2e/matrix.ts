import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { encode } from './demo'
import type { Media } from './media'

/** A kind of film in internal/testkit/clips/clips.json. */
export interface Clip {
  file: string
  step: string
  size: string
  rate: string
  args: string
  remux?: string
  /** Only `make soak` plays the other clips in a browser, because they take the same ways through the player. */
  typical?: boolean
}

const SECONDS = 30
const list = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../internal/testkit/clips/clips.json'), 'utf8'),
) as { input: string; clips: Clip[] }

export const { clips } = list

/** Makes a clip, and returns its path. */
export function makeClip(media: Media, { file, size, rate, args, remux }: Clip): string {
  const input = list.input
    .replaceAll('{size}', size)
    .replaceAll('{rate}', rate)
    .replaceAll('{seconds}', String(SECONDS))
  const path = join(media.dir, remux === undefined ? file : `first ${file}`)
  encode(path, `-v error ${input} ${args}`.split(' '))
  return remux === undefined ? path : media.remux(file, ['-i', path, ...remux.split(' ')])
}

/** The page of any browser. The function is sent as text, so it must use nothing from outside itself. */
export type Evaluate = <T, A>(run: (argument: A) => T | Promise<T>, argument: A) => Promise<T>

/** Returns what the player shows: its step, its time, and the number that the frame's bars stand for. It has no step before its plan. */
function look() {
  const film = document.querySelector('video')
  const pixels = new OffscreenCanvas(20, 4).getContext('2d')
  if (!film?.dataset.step || !pixels || film.readyState < 2 || film.seeking) return null
  const upright = film.videoHeight > film.videoWidth
  pixels.imageSmoothingEnabled = false
  if (upright) pixels.transform(0, 4 / 20, -20 / 4, 0, 20, 0)
  pixels.drawImage(film, 0, 0, 20, 4)
  const { data } = pixels.getImageData(0, 0, 20, 1)
  let frame = 0
  for (let bit = 0; bit < 20; bit++) if ((data[4 * bit + 1] ?? 0) > 100) frame += 2 ** bit
  return { step: film.dataset.step, time: film.currentTime, frame, upright }
}

/** Plays until the time has moved and, if wanted, until there was sound. Then it pauses, and returns both facts. */
async function playBriefly(withSound: boolean) {
  const film = document.querySelector<HTMLVideoElement & { analyser?: AnalyserNode }>('video')
  if (!film) throw new Error('the page has no film')
  if (!film.analyser) {
    // The film's clock follows this context. If that needs seconds to start, the player takes a playing film for stuck.
    film.pause()
    const context = new AudioContext()
    await context.resume()
    film.analyser = context.createAnalyser()
    context.createMediaElementSource(film).connect(film.analyser).connect(context.destination)
  }
  const [from, samples] = [film.currentTime, new Float32Array(film.analyser.fftSize)]
  const result = { moved: false, sound: false }
  film.play().catch(() => undefined) // the result shows a failure
  for (let tries = 0; tries < 1200 && !(result.moved && result.sound === withSound); tries++) {
    await new Promise((resolve) => setTimeout(resolve, 50))
    film.analyser.getFloatTimeDomainData(samples)
    result.moved = film.currentTime > from + 0.3
    result.sound ||= result.moved && samples.some((sample) => Math.abs(sample) > 0.01)
  }
  film.pause()
  return result
}

/** Seeks with the seek bar. */
export async function seekTo(seconds: number) {
  const bar = document.querySelector<HTMLInputElement>('[aria-label=Seek]')
  if (!bar) throw new Error('the page has no seek bar')
  Object.assign(bar, { value: String(seconds) }).dispatchEvent(new Event('change'))
  await new Promise((resolve) => setTimeout(resolve))
  return Number(bar.value)
}

/** Checks the clip that a page has opened: its step, picture and sound, a seek to 60 %, and one back. */
export async function playsWell(evaluate: Evaluate, clip: Clip, step: string): Promise<void> {
  const [frames = 1, per = 1] = clip.rate.split('/').map(Number)
  const sound = !clip.args.split(' ').includes('-an')
  const often = { intervals: [50, 100, 200] }
  await expect.poll(() => evaluate(look, null), often).not.toBeNull()
  expect(await evaluate(playBriefly, sound), 'at the start').toEqual({ moved: true, sound })
  for (const target of [0.6 * SECONDS, 3]) {
    // The bar shows where the seek lands: at a keyframe, if the target is not at home yet.
    const place = await evaluate(seekTo, target)
    expect(Math.abs(place - target), 'the seek bar').toBeLessThan(5)
    await expect(async () => {
      const shown = await evaluate(look, null)
      expect(shown).toMatchObject({ step, upright: clip.remux?.includes('rotate') === true })
      expect(shown?.time, 'the clock').toBeCloseTo(place, 0)
      expect(((shown?.frame ?? NaN) * per) / frames, 'the picture').toBeCloseTo(place, 0)
    }).toPass(often)
    expect(await evaluate(playBriefly, sound), `at ${place} s`).toEqual({ moved: true, sound })
  }
}
