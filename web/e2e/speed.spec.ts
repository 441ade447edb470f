import { expect, test } from '@playwright/test'
import { button, card, household } from './app'
import { Films } from './demo'
import { sentFile } from './household'
import { BENCH, limitRatio, type Times } from './limits'
import { Media } from './media'
import { downloadedBytes, pressToPicture, seek } from './timing'

const SAMPLES = BENCH ? 20 : 1
/** In seconds of the film. A minute has 15 MB, so that nothing has read ahead to the next place. */
const PLACES = Array.from({ length: SAMPLES }, (_, i) => 90 + 60 * ((i * 7) % SAMPLES))

const [films, media] = [new Films(), new Media()]
let ids: number[]
const home = household(
  async ({ owner }) => {
    const film = media.remux('film.mp4', [
      '-stream_loop',
      String(SAMPLES >> 1),
      '-i',
      films.daybreak()[1] ?? '',
      '-movflags',
      '+faststart',
    ])
    ids = await owner.send(['In the app.mp4', 'Bare.mp4'].map((name) => sentFile(film, name)))
  },
  { profile: 'bench', ffmpeg: true },
)
test.afterAll(() => {
  films.remove()
  media.remove()
})

/** A page with nothing but a button and a video element. */
const barePage = (id = 0) =>
  `<button onclick="film.src='/api/stream/${id}';film.play()">Play</button><video id="film" width="1280"></video>`

test('W20: press to picture and seeks, beside a bare video element @bench @long', async ({
  browser,
}) => {
  const { owner, demo } = home()
  const fromTelegram = () => downloadedBytes(demo.ready.control_url)

  /** Starts the film in a new browser, which has nothing in its caches. */
  async function start(bare: boolean) {
    await owner.call('POST /api/files/batch-mark', { ids, watched: false })
    const page = await browser.newPage()
    if (bare)
      await page.route(
        '**/bare',
        (route) => route.fulfill({ contentType: 'text/html', body: barePage(ids[1]) }),
        { times: 1 },
      )
    await owner.open(page, bare ? '/bare' : '/library')
    const target = bare ? button(page, 'Play') : card(page, 'In the app')
    await expect(target).toBeVisible()
    return { page, ms: await pressToPicture(page, () => target.click()) }
  }

  async function seeks(bare: boolean, cold: boolean) {
    const { page } = await start(bare)
    const times = []
    for (const place of PLACES) {
      const before = await fromTelegram()
      times.push(await seek(page, place))
      if (BENCH)
        expect((await fromTelegram()) > before, `the seek to ${place} s needs Telegram`).toBe(cold)
    }
    await page.context().close()
    return times
  }

  async function press(bare: boolean) {
    const { page, ms } = await start(bare)
    await page.context().close()
    return ms
  }

  if (!BENCH) {
    await seeks(false, true)
    await press(false)
    await seeks(false, false)
    return // the bare page is only for comparing times
  }
  limitRatio('seek, cold', { app: await seeks(false, true), bare: await seeks(true, true) }, 1.35)
  for (const id of ids) await (await owner.api.get(`/api/stream/${id}`)).dispose()
  const presses: Times = { app: [], bare: [] }
  for (let n = 0; n < SAMPLES; n++) {
    presses.app.push(await press(false))
    presses.bare.push(await press(true))
  }
  limitRatio('press to picture, cached', presses, 3.7)
  limitRatio(
    'seek, cached',
    { app: await seeks(false, false), bare: await seeks(true, false) },
    2.3,
  )
})
