import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { button, forgiveFailedRequests, row, test, tile, toasts } from './app'
import { check } from './axe'
import { Films } from './demo'
import { film } from './household'
import { LoneNode } from './lone-node'
import { Media } from './media'
import { plays } from './screen'

const media = new Media()
const films = new Films()
const node = new LoneNode(media.dir, {
  NODE_NAME: 'nas',
  FFMPEG_PATH: 'off',
  CACHE_DISK_SIZE: '256MiB',
})
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  media.remove()
  films.remove()
})

test('the channel is deleted: from the alarm through a move to a playing film', async ({
  page,
  faults,
}) => {
  const { owner, fake, inTelegram } = node
  const folder = await owner.addFolder('Evenings')
  const photo = { kind: 'photo', width: 32, height: 48, source: { seed: 1 } }
  const kept = await owner.send([films.describe(films.indexLast())], folder)
  await owner.call('POST /api/keeps', { folder_id: folder })
  kept.push(...(await owner.send([photo], await owner.addFolder('Holidays'))))
  const [lost = 0] = await owner.send([film('Epic.mp4')], await owner.addFolder('Films'))

  await test.step('the Server page suggests a folder, which is then kept', async () => {
    await owner.open(page, '/settings/server')
    await button(page, 'Keep at home: Holidays').scrollIntoViewIfNeeded()
    await check(page, 'copies at home')
    await button(page, 'Keep at home: Holidays').click()
    await expect(toasts(page)).toContainText('Keeping “Holidays” at home')
    for (const id of kept) await expect.poll(async () => (await owner.file(id)).at_home).toBe(true)
  })

  await test.step('Home names both causes', async () => {
    await inTelegram('DELETE', '/channels/1700000001')
    await inTelegram('POST', '/references/expire', {})
    await owner.api.get(`/api/stream/${lost}`, { headers: { Range: 'bytes=500000000-500000001' } })
    // The ten minutes begin when the leader has noted the refusal, and pass on Telegram's clock.
    await expect.poll(() => existsSync(join(media.dir, 'node/refused.json'))).toBe(true)
    await inTelegram('PUT', '/clock', { skew: '11m' })
    const state = () => owner.call<Schemas['StorageChannel']>('GET /api/storage-channel')
    await expect.poll(state).toEqual({ channel_lost: true })
    await owner.open(page, '/')
    await expect(page.getByRole('alert')).toContainText(/was removed.*was deleted/)
    await expect(row(page, 'At home')).toContainText('Harbour at night')
    await check(page, 'lost channel')
    await owner.open(page, '/settings/server')
    await expect(page.getByRole('alert')).toContainText('The storage channel is lost')
    await expect(page.getByText(/CHANNEL_PRIVATE|No problems found/)).toBeHidden()
    await check(page, 'lost channel on the Server page')
    await page.getByRole('link', { name: 'Move to a new channel' }).click()
  })

  await test.step('the new channel appears, and the page says what will happen', async () => {
    const { id } = await inTelegram<{ id: number }>('POST', '/channels', { title: 'New home' })
    await inTelegram('PUT', `/channels/${id}/members/${fake.bots[0].id}`, { role: 'admin' })
    await expect(button(page, 'Continue with New home')).toBeVisible()
    await check(page, 'choice of a new channel')
    await button(page, 'Continue with New home').click()
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText(/2 files will be sent from home.*1 file will be missing/)
    await check(page, 'preview of a move')
    await button(dialog, 'Move').click()
  })

  await test.step('the page and the command list the lost file', async () => {
    await expect(row(page, 'Storage channel')).toContainText(/has moved.*2 files moved · 1 lost/)
    await expect(row(page, 'Your lost files')).toContainText('Films/Epic.mp4')
    await check(page, 'finished move')
    expect(await text(node.launch(['move']).stdout)).toMatch(/2 moved, 1 lost.*Films\/Epic.mp4/s)
  })

  await test.step('an attached channel is lost, and its kept film is sent again', async () => {
    const { id } = await inTelegram<{ id: number }>('POST', '/channels', { title: 'Cinema' })
    const small = { ...films.describe(films.indexLast()), file_name: 'Iron.Orchard.2021.mp4' }
    const items = [{ media: small }, { media: film('Salt.Meadow.2019.mp4') }]
    await inTelegram('POST', `/channels/${id}/messages`, { items })
    await inTelegram('PUT', `/channels/${id}/members/${fake.bots[0].id}`, { role: 'admin' })
    await owner.open(page, '/settings/channels')
    await button(page, 'Attach Cinema').click()
    await expect(row(page, 'Attached channels')).toContainText('Up to date · 2 files')
    const { files } = await owner.call<Schemas['FileList']>('GET /api/files?search=Orchard')
    const file_id = files[0]?.id ?? 0
    await owner.call('POST /api/keeps', { file_id })
    await expect.poll(async () => (await owner.file(file_id)).at_home).toBe(true)

    await inTelegram('DELETE', `/channels/${id}`)
    await button(page, 'Scan again: Cinema').click()
    await expect(page.getByText('No access')).toBeVisible()
    await button(page, 'Detach Cinema').click()
    await expect(page.getByRole('dialog')).toContainText('Last copies at home stay')
    await expect(page.getByRole('dialog')).not.toContainText('attach the channel again')
    await check(page, 'detaching a lost channel')
    await owner.open(page, '/settings/at-home')
    await button(page, /^Stop keeping Iron/).click()
    await expect(page.getByRole('dialog')).toContainText('the last copy of 1 file')
    await check(page, 'warning of a last copy')

    await owner.open(page, '/')
    await expect(page.getByRole('alert')).toContainText(/“Cinema” is lost.*1 file/)
    await expect(tile(page, 'Iron Orchard')).toContainText('Last copy')
    await expect(tile(page, 'Salt Meadow')).toContainText('Missing')
    await check(page, 'lost attached channel')
    await button(page, 'Send all again from home').click()
    await expect(tile(page, 'Iron Orchard')).not.toContainText('Last copy')
    expect(await owner.file(file_id)).toMatchObject({ attached: false, missing: false })
  })

  await test.step('the alarm is gone, and the film plays from the new channel', async () => {
    await page.goto('about:blank')
    await node.restart({ CACHE_DISK_SIZE: '0' })
    await owner.open(page, '/')
    await expect(row(page, 'Recently added')).toBeVisible()
    await expect(page.getByText('The storage channel is lost')).toHaveCount(0)
    await owner.open(page, `/folder/${folder}`)
    await page.getByRole('link', { name: 'Harbour at night' }).click()
    await plays(page)
  })
  forgiveFailedRequests(faults) // the leader has restarted its parts for the move
})
