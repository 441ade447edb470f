import { basename, join } from 'node:path'
import { expect } from '@playwright/test'
import type { Schemas } from '../../src/lib/api.gen'
import { encode, SAMPLES } from '../demo'
import { film, type Household, note, sentFile } from '../household'
import type { Media } from '../media'

const PLOT = 'A caravan crosses the desert, and a child counts the stars.'

/** All words that the people of the tour have written. None of them is a text of the app. */
export const USERS_WORDS = [
  PLOT,
  ...[
    'Salt Road',
    'Harbour Lights',
    'Fog',
    'Ebb',
    'Intro',
    'The ferry',
    'Credits',
    'Drama',
    'Zulu',
    'Kilo',
  ],
  ...[
    'Sample Actor',
    'Sample Director',
    'SA',
    'SD',
    'Small Steps',
    'Up the Stairs',
    'The Oscillators',
    'Dunes',
    'Dusk',
  ],
  ...['Cinema', 'Papers', 'Recipes', 'Weekend', 'Timetable', 'Draft', 'Mia', 'Attic'],
]

export type TourLibrary = Awaited<ReturnType<typeof fillForTour>>

/** Gives the second person, who is no administrator, one of each thing. Returns the addresses of their screens. */
export async function fillForTour(home: Household, media: Media) {
  const { owner, demo } = home
  const viewer = await home.member()
  const cinema = await viewer.addFolder('Cinema')
  const papers = await viewer.addFolder('Papers')
  const [document = 0] = await viewer.sendTwice(note('Timetable.pdf'), papers)
  const nfo = `<movie><title>Salt Road</title><year>2019</year><plot>${PLOT}</plot><genre>Drama</genre>
    <mpaa>PG</mpaa><rating>7.4</rating><playcount>1</playcount><director>Sample Director</director>
    <actor><name>Sample Actor</name></actor></movie>`
  const album = `${SAMPLES}/Music/The Oscillators/Small Steps (2024)`
  const [movie = 0, episode = 0, song = 0, photo = 0, playlist = 0, draft = 0] = await viewer.send(
    [
      film('Salt Road (2019).mkv', 112),
      sentFile(media.episode('Harbour Lights S01E01 Fog.mkv')),
      sentFile(`${album}/01 - Small Steps.mp3`),
      sentFile(`${SAMPLES}/Pictures/Dunes.jpg`),
      sentFile(media.write('Weekend.m3u', '01 - Small Steps.mp3\nZulu.mp3\n')),
      note('Draft.pdf'),
      film('Harbour Lights S02E01 Ebb.mkv', 44),
      film('رحلة طويلة جدا عبر الصحراء الكبرى إلى البحر الأحمر (2021).mkv'),
      sentFile(
        media.write(
          'Harbour Lights S01E01 Fog.en.srt',
          `1\n00:00:00,000 --> 00:05:00,000\n${PLOT}\n`,
        ),
      ),
      sentFile(`${album}/02 - Up the Stairs.mp3`),
      sentFile(`${SAMPLES}/Pictures/Dusk.jpg`),
      sentFile(media.write('Salt Road (2019).nfo', nfo)),
      ...['poster', 'fanart'].map((art) =>
        sentFile(`${SAMPLES}/Films/Salt Road (2019)/${art}.jpg`, `Salt Road (2019)-${art}.jpg`),
      ),
    ],
    cinema,
  )
  const workOf = async (file: number) => (await viewer.file(file)).work?.id ?? 0
  const details = async (file: number) =>
    (await viewer.api.get(`/api/works/${await workOf(file)}`)).text()
  await expect.poll(() => details(movie)).toContain('Sample Actor')
  await expect.poll(() => details(song)).toContain('The Oscillators')
  await expect.poll(async () => (await viewer.file(episode)).duration).not.toBeNull()

  await viewer.call(`DELETE /api/files/${draft}`)
  await viewer.watch(movie, 30 * 60)
  await viewer.call('POST /api/files/batch-mark', { ids: [movie, song], favorite: true })
  const list = await viewer.call<Schemas['List']>('POST /api/lists', { name: 'Weekend' })
  for (const file of [movie, episode])
    await viewer.call(`POST /api/lists/${list.id}/items`, { work_id: await workOf(file) })
  const link = await viewer.call<{ url: string }>('POST /api/links', {
    folder_id: papers,
    password: 'open sesame',
  })
  await viewer.call('POST /api/keeps', { folder_id: papers })
  const shares = [{ user_id: null, can_add: false }]
  await owner.call(`PUT /api/folders/${await owner.addFolder('Recipes')}/shares`, { shares })
  const channel = await demo.control<{ id: number }>('/channels', {
    title: 'Attic',
    owner: demo.ready.users[1],
  })
  await demo.control(`/channels/${channel.id}/members/${demo.ready.bot}`, { role: 'admin' }, 'PUT')

  return {
    folder: `/folder/${cinema}`,
    papers: `/folder/${papers}`,
    film: `/films/${await workOf(movie)}`,
    series: `/series/work/${await workOf(episode)}`,
    album: `/music/work/${await workOf(song)}`,
    list: `/lists/${list.id}`,
    playlist: `/playlist/${playlist}`,
    episode: `/watch/${episode}`,
    unplayable: `/watch/${movie}`,
    song: `/watch/${song}`,
    photo: `/watch/${photo}`,
    document: `/watch/${document}`,
    publicLink: link.url,
  }
}

export type RareLibrary = Awaited<ReturnType<typeof fillForRareStops>>

/** Also adds an audiobook, a joined film that is too large to keep, and a folder of the owner that takes files. */
export async function fillForRareStops(home: Household, media: Media) {
  const at = await fillForTour(home, media)
  const { owner } = home
  const viewer = await home.member()
  const tone = join(media.dir, 'tone.mp3')
  encode(tone, '-v error -f lavfi -i sine=r=8000:d=240'.split(' '))
  const chapters = await viewer.send(
    ['Ebb', 'Fog'].map((title, i) => {
      const tags = [`title=${title}`, 'album=Zulu', 'artist=Mia', 'genre=Audiobook']
      const options = tags.flatMap((tag) => ['-metadata', tag])
      return sentFile(media.remux(`${i + 1}.mp3`, ['-i', tone, ...options]))
    }),
    await viewer.addFolder('Zulu'),
  )
  for (const id of chapters)
    await expect.poll(() => viewer.file(id)).toMatchObject({ work: { title: 'Zulu' } })

  for (const [i, size] of [600e6, 400e6].entries())
    await viewer.post({
      media: { kind: 'document', file_name: `Kilo.mkv.00${i + 1}`, source: { seed: i + 1, size } },
    })
  await expect.poll(() => viewer.namesIn(0)).toEqual(['Kilo.mkv'])
  const { ids } = await viewer.call<Schemas['FileList']>('GET /api/files?folder_id=0&fields=id')
  const joined = await viewer.addFolder('Kilo')
  await viewer.call('POST /api/files/batch-move', { ids, folder_id: joined })
  await owner.call('PUT /api/keeps/limit', { bytes: 500e6 })
  const shares = [{ user_id: null, can_add: true }]
  await owner.call(`PUT /api/folders/${await owner.addFolder('Attic')}/shares`, { shares })
  const link = await viewer.call<{ url: string }>('POST /api/links', {
    folder_id: Number(basename(at.folder)),
    password: 'open sesame',
  })

  return {
    episode: at.episode,
    chapters,
    book: `/music/work/${(await viewer.file(chapters[0])).work?.id}`,
    joined: `/folder/${joined}`,
    cinemaLink: link.url,
  }
}
