import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from '@playwright/test'
import { button, card, heading, rail, row, test } from './app'
import { check } from './axe'
import { SAMPLES } from './demo'
import { film, Household } from './household'

const films = [
  { id: 1, title: 'Tide', release_date: '2001-04-23', overview: 'The water rises.' },
  { id: 2, title: 'High Tide', release_date: '1950-04-23', overview: 'An older story of the sea.' },
].map((one) => ({ ...one, poster_path: `/${one.id}.jpg`, backdrop_path: '/wide.jpg' }))

const logo =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 77 10"><rect width="77" height="10" rx="5" fill="teal"/></svg>'

// The Go tests have the whole fake of TMDB. This one only lets the real program find two films.
const asked: string[] = []
const tmdb = createServer(({ url = '' }, response) => {
  asked.push(url)
  if (url.endsWith('.svg')) return void response.end(logo)
  const answer = films.find(({ id }) => url.startsWith(`/3/movie/${id}?`)) ?? { results: films }
  response.end(
    url.startsWith('/t/p/')
      ? readFileSync(`${SAMPLES}/Films/Salt Road (2019)/poster.jpg`)
      : JSON.stringify(answer),
  )
})

let home: Household
test.beforeAll(async () => {
  await once(tmdb.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(tmdb.address() as AddressInfo).port}`
  home = await Household.start({
    settings: { TMDB_URL: url, TMDB_IMAGE_URL: url, TVMAZE_URL: url },
  })
})
test.afterAll(async () => {
  await home.stop()
  tmdb.close()
})

test('look-ups are switched on for a folder, and the owner changes a match', async ({ page }) => {
  test.slow()
  const { owner } = home
  const hosts = new Set<string>()
  page.on('request', (request) => hosts.add(new URL(request.url()).host))
  await owner.send([film('Tide (2001).mkv')], await owner.addFolder('Films'))
  await owner.open(page, '/settings#lookups')
  await button(page, 'Set up look-ups').click()
  const dialog = page.getByRole('dialog')
  await button(dialog, 'On').click()
  await dialog.getByLabel('API key').fill('0'.repeat(32))
  await check(page, 'set up look-ups')
  expect(asked).toEqual([])
  await button(dialog, 'Save').click()

  await button(page, 'Choose folders').click()
  await button(dialog.getByRole('group', { name: 'Films' }), 'Yes').click()
  await check(page, 'folders for look-ups')
  const withoutLogo = asked.filter((url) => !url.endsWith('.svg'))
  expect(withoutLogo).toEqual([expect.stringContaining('/3/configuration')])
  await button(dialog, 'Save').click()
  await expect(page.getByText('Titles are looked up in 1 folder.')).toBeVisible()
  await check(page, 'settings with look-ups')

  await owner.open(page, '/films')
  await card(page, 'Tide').click()
  await expect(page.getByText('The water rises.')).toBeVisible()
  await expect(page.locator('img[src*="/pictures/poster"]').first()).toBeVisible()
  await check(page, 'a film from TMDB')
  await button(page, 'Change match').click()
  await expect(dialog).toContainText('Current match')
  await button(dialog, 'Search').click()
  await expect(button(dialog, 'Choose High Tide (1950)')).toBeVisible()
  await check(page, 'change match')
  await button(dialog, 'Choose High Tide (1950)').click()
  await expect(heading(page, 'High Tide')).toBeVisible()
  await rail(page).getByRole('link', { name: 'Home' }).click()
  await expect(row(page, 'Featured')).toContainText('An older story of the sea.')
  await check(page, 'Home with its banner')
  expect([...hosts].filter(Boolean)).toEqual([new URL(page.url()).host])
})
