import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser } from '@playwright/test'
import { film, note, type Person } from './household'

const FILMS = [
  'The Lighthouse Keeper (2019) 1080p.mkv',
  'Northern.Passage.2021.1080p.BluRay.x264.mkv',
  'A Summer in Café Élise (2016).mp4',
  'Salt and Stone (2023).mkv',
  'The Long Valley (2012).mkv',
  'Night Train to the Coast (2020).mp4',
  'Paper Mountains (2018).mkv',
]
const EPISODES = ['Low Tide', 'The Ferry', 'Fog', 'Signal Fire', 'New Moon', 'The Crossing']

export type SampleLibrary = Awaited<ReturnType<typeof fillLibrary>>

/** Fills a library: films, a series of two seasons, subtitles, favourites and progress. */
export async function fillLibrary(owner: Person, browser: Browser) {
  const directory = mkdtempSync(join(tmpdir(), 'teleplay-covers-'))
  const covers = (await drawCovers(browser, 20)).map((jpeg, i) => {
    writeFileSync(join(directory, `${i}.jpg`), Buffer.from(jpeg, 'base64'))
    return join(directory, `${i}.jpg`)
  })
  const video = (name: string, minutes: number) => film(name, minutes, covers.pop())

  const films = await owner.addFolder('Films')
  const classics = await owner.addFolder('Classics', films)
  const holidays = await owner.addFolder('Holidays')
  const papers = await owner.addFolder('Papers')
  await owner.send([note('Insurance.pdf'), note('Manual.pdf')], papers)
  await owner.send([video('Lake.mp4', 3), video('Dunes.mp4', 2), video('Hike.mp4', 4)], holidays)
  await owner.send([video('The Quiet Shore (1954).mp4', 88)], classics)
  const episodes = await owner.send([
    ...EPISODES.map((title, i) =>
      video(`Harbour.Lights.S0${i < 4 ? 1 : 2}E0${(i % 4) + 1}.${title}.mkv`, 44 + i),
    ),
    note('Harbour.Lights.S01E01.Low Tide.en.srt'),
  ])
  const filmIds = await owner.send(
    [...FILMS.map((name, i) => video(name, 92 + 7 * i)), note('Salt and Stone (2023).en.srt')],
    films,
  )
  await owner.send([video('Winter Garden (2022).mkv', 104), video('First Steps.mp4', 2)])

  await owner.watch(episodes[0], 44 * 60)
  await owner.watch(filmIds[1], 70 * 60)
  await owner.watch(filmIds[0], 30 * 60)
  await owner.call('POST /api/files/batch-mark', { ids: [filmIds[2], filmIds[3]], favorite: true })
  await owner.call('POST /api/files/batch-mark', { ids: [filmIds[4]], watched: true })
  const remove = () => rmSync(directory, { recursive: true })
  return { films, classics, holidays, papers, episodes, filmIds, remove }
}

/** Draws landscapes, and returns them as JPEG in base64. */
async function drawCovers(browser: Browser, count: number): Promise<string[]> {
  const page = await browser.newPage()
  const covers = await page.evaluate((count) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 })
    const pen = canvas.getContext('2d')
    if (pen === null) throw new Error('no canvas')
    return Array.from({ length: count }, (_, n) => {
      const hue = [212, 18, 262, 176, 338, 32, 228, 150, 290, 196][n % 10] ?? 0
      const sky = pen.createLinearGradient(0, 0, 0, 130)
      sky.addColorStop(0, `hsl(${hue} 55% ${22 + (n % 3) * 11}%)`)
      sky.addColorStop(1, `hsl(${hue + (hue > 200 ? 110 : 25)} 80% 72%)`)
      pen.fillStyle = sky
      pen.fillRect(0, 0, 320, 180)
      pen.fillStyle = 'hsl(45 100% 92%)'
      pen.beginPath()
      pen.arc(50 + ((n * 83) % 220), 55 + ((n * 29) % 40), 10 + ((n * 7) % 16), 0, 2 * Math.PI)
      pen.fill()
      for (let hill = 0; hill < 4; hill++) {
        pen.fillStyle = `hsl(${hue + 12} 36% ${46 - hill * 11}%)`
        pen.beginPath()
        for (let x = 0; x <= 320; x += 2) {
          const wave = Math.sin(x / (34 + hill * 11) + n * 2 + hill * 2.3)
          const peaks = Math.abs(Math.sin(x / 17 + n + hill)) * (n % 3) * (4 - hill)
          pen.lineTo(x, 102 + hill * 20 + wave * (7 + (n % 4) * 3) + peaks)
        }
        pen.lineTo(320, 180)
        pen.lineTo(0, 180)
        pen.fill()
      }
      return canvas.toDataURL('image/jpeg', 0.92).split(',')[1] ?? ''
    })
  }, count)
  await page.close()
  return covers
}
