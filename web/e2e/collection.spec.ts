import { mkdirSync, readFileSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { expect } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { card, dropFolder, household, row, test } from './app'
import { encode } from './demo'
import { Media } from './media'

interface Collection {
  works: { kind: string; title: string; year: number }[]
  files: { path: string; role: string; tags?: Record<string, string | number | boolean> }[]
}

// Its folders have the layouts that the manuals of Jellyfin, Plex and Kodi describe.
const source = join(import.meta.dirname, '../../internal/works/testdata/collection.json')
const { works, files } = JSON.parse(readFileSync(source, 'utf8')) as Collection

const media = new Media()
const home = household()
test.afterAll(() => media.remove())

const SOURCES: Record<string, string> = {
  '.jpg': 'color=s=160x240 -frames:v 1',
  '.png': 'color=s=160x240 -frames:v 1',
  '.mp3': 'sine=d=1',
  '.flac': 'sine=d=1',
  '.mkv': 'color=s=160x90:r=1:d=2',
  '.mp4': 'color=s=160x90:r=1:d=2',
}
const NFO_ROOTS: Record<string, string> = { 'tvshow.nfo': 'tvshow', 'season.nfo': 'season' }
const TAGS: Record<string, string> = { year: 'date' }

function write({ path, tags }: Collection['files'][number]) {
  const [name, ending] = [join('Collection', path), extname(path)]
  mkdirSync(join(media.dir, dirname(name)), { recursive: true })
  if (ending === '.srt') return media.write(name, `1\n00:00:00,000 --> 00:00:01,000\n${path}\n`)
  if (ending === '.nfo') {
    const root = path.startsWith('Movies')
      ? 'movie'
      : (NFO_ROOTS[basename(path)] ?? 'episodedetails')
    return media.write(name, `<${root}><plot>A story.</plot></${root}>`)
  }
  const plain = join(media.dir, `plain${ending}`)
  encode(plain, `-v error -f lavfi -i ${SOURCES[ending]}`.split(' '))
  if (tags === undefined) return media.write(name, readFileSync(plain))
  const pairs = Object.entries(tags).map(([tag, value]) => `${TAGS[tag] ?? tag}=${value}`)
  return media.remux(name, ['-i', plain, ...pairs.flatMap((pair) => ['-metadata', pair])])
}

test('a dropped collection gives exactly its films, series, albums and photos @long', async ({
  page,
}) => {
  const { owner } = home()
  expect(files.length).toBeGreaterThanOrEqual(150)
  files.forEach(write)
  await owner.open(page, '/library')
  await dropFolder(page, join(media.dir, 'Collection'))
  const sent = files.filter(({ path }) => !path.includes('/.')).length // hidden files are left out
  await expect(row(page, 'Uploads')).toContainText(`${sent} of ${sent} files uploaded`)

  for (const kind of ['film', 'series', 'album']) {
    const names = (all: { title: string; year: number | null }[]) =>
      all.map(({ title, year }) => `${title} ${year ?? 0}`).sort()
    const listed = async () =>
      names((await owner.call<Schemas['WorkList']>(`GET /api/works?kind=${kind}`)).works)
    await expect.poll(listed).toEqual(names(works.filter((work) => work.kind === kind)))
  }
  const photos = async () => {
    const list = await owner.call<Schemas['FileList']>('GET /api/files?photos=1&per_page=100')
    return list.files.map(({ file_name }) => file_name).sort()
  }
  const own = files.filter(({ role }) => ['photo', 'clip'].includes(role))
  await expect.poll(photos).toEqual(own.map(({ path }) => basename(path)).sort())

  await page.goto(new URL('/films', page.url()).href)
  await expect(card(page, 'Cold Orchard')).toBeVisible()
})
