import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { test } from './app'
import { Films } from './demo'
import { LoneNode } from './lone-node'
import { Media } from './media'
import { plays, video } from './screen'

// The film has 2 Mbit/s, so a segment has about 6 seconds of it, and ends in the middle of a chunk.
const SEGMENT = 1536 * 1024
const SEGMENT_SECONDS = 7

const films = new Films()
const media = new Media()
const node = new LoneNode(media.dir, { UPLOAD_SEGMENT_SIZE: `${SEGMENT / 1024}KiB` })
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  films.remove()
  media.remove()
})

/** Uploads a film as a tus client does, and checks that it needs several posts. */
async function upload(path: string): Promise<void> {
  const { owner } = node
  const film = readFileSync(path)
  const begun = await owner.api.post('/api/uploads', {
    headers: {
      'Upload-Length': String(film.length),
      'Upload-Metadata': `filename ${btoa('Daybreak.mp4')}`,
    },
  })
  const url = begun.headers().location ?? ''
  const { posts_left } = await owner.call<Schemas['Upload']>(`GET ${url}`)
  expect(posts_left).toBeGreaterThan(1)
  const headers = { 'Upload-Offset': '0', 'Content-Type': 'application/offset+octet-stream' }
  expect((await owner.api.patch(url, { headers, data: film })).status()).toBe(204)
  expect((await owner.call<Schemas['Upload']>(`GET ${url}`)).file_id).not.toBeNull()
}

test('a film of many segments plays across their borders, also after a seek @long', async ({
  page,
}) => {
  const [, indexLast = ''] = films.daybreak()
  await upload(indexLast)

  await node.owner.open(page, '/')
  await page.getByRole('link', { name: 'Daybreak', exact: true }).first().click()
  await plays(page)
  const film = page.locator('video')
  for (const from of [1, 80]) {
    await film.evaluate((film: HTMLVideoElement, from) => {
      film.currentTime = from
      film.playbackRate = 4
    }, from)
    await plays(page, from + SEGMENT_SECONDS)

    // The film goes from black to white, so its picture must fit its clock.
    const { clock, picture } = await film.evaluate((film: HTMLVideoElement) => {
      const canvas = new OffscreenCanvas(64, 36).getContext('2d')
      if (!canvas) throw new Error('no canvas')
      const clock = film.currentTime / film.duration
      canvas.drawImage(film, 0, 0, 64, 36)
      const colours = canvas.getImageData(0, 0, 64, 36).data.filter((_, i) => i % 4 !== 3)
      return { clock, picture: colours.reduce((sum, value) => sum + value) / colours.length / 255 }
    })
    expect(Math.abs(picture - clock)).toBeLessThan(0.05)
  }
  expect(await video(page)).toMatchObject({ error: undefined })
})
