import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { button, test, toasts } from './app'
import { check } from './axe'
import { note, Person } from './household'
import { LoneNode } from './lone-node'
import { Media } from './media'

const media = new Media()
const node = new LoneNode(media.dir, { FFMPEG_PATH: 'off' })
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  media.remove()
})

async function inTelegram<T>(path: string, body: object): Promise<T> {
  const answer = await fetch(node.fake.control_url + path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  })
  expect(answer.ok, path).toBe(true)
  return (await answer.json()) as T
}

test('a new member starts with a folder, and sends files to the bot into it', async ({
  page,
  browser,
}) => {
  const { owner, fake, url } = node
  const films = await owner.addFolder('Films for the family')
  await owner.addFolder('Taxes')
  const { id } = await inTelegram<{ id: number }>('/users', { first_name: 'Carol' })
  await inTelegram(`/users/${id}/chats/${fake.bots[0].id}/messages`, { text: '/start' })
  await expect.poll(() => owner.call('GET /api/admin/join-requests')).toHaveLength(1)

  await owner.open(page, '/settings/people')
  await expect(button(page, 'Allow Carol')).toBeVisible()
  await check(page, 'waiting to join')
  await button(page, 'Allow Carol').click()
  await button(page.getByRole('group', { name: 'Films for the family' }), 'Can add').click()
  await check(page, 'allow')
  await button(page, 'Allow').click()
  await expect(toasts(page)).toContainText('Carol may now use the library.')
  expect(await owner.call('GET /api/people')).toMatchObject([{ name: 'Carol' }])

  const ready = { url, control_url: fake.control_url, bot: fake.bots[0].id }
  const carol = await Person.logIn({ ready }, id)
  expect(await carol.call<Schemas['Folder'][]>('GET /api/folders')).toMatchObject([{ id: films }])
  const hers = await browser.newPage()
  await carol.open(hers, '/settings#lookups')
  await button(hers, 'Choose a folder').click()
  await expect(button(hers, 'Use Films for the family')).toBeVisible()
  await check(hers, 'folder for the bot')
  await button(hers, 'Use Films for the family').click()
  await expect(hers.getByText(/^They go to the shared folder/)).toBeVisible()
  await carol.post({ media: note('List.txt') })
  await expect.poll(() => owner.namesIn(films)).toEqual(['List.txt'])
  await hers.close()
  await carol.api.dispose()
})

test('the node offers an APK that is copied into its data directory', async ({ page }) => {
  const apk = join(import.meta.dirname, '../../internal/apps/apk/testdata/teleplay.apk')
  copyFileSync(apk, join(media.dir, 'node/teleplay.apk'))
  await node.owner.open(page, '/settings#devices')
  await button(page, 'Fire TV').click()
  await expect(page.getByRole('dialog')).toContainText('offers version 1.2.0')
  await expect(page.getByRole('dialog')).toContainText(`${node.url}/app`)
  await check(page, 'install the app')
  const download = page.waitForEvent('download')
  await page.getByRole('link', { name: 'Download' }).click()
  expect((await download).suggestedFilename()).toBe('teleplay.apk')
})
