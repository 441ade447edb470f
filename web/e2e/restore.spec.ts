import { expect } from '@playwright/test'
import { button, forgiveFailedRequests, heading, test, titles } from './app'
import { check } from './axe'
import { Films } from './demo'
import { film } from './household'
import { LoneNode } from './lone-node'
import { Media } from './media'
import { plays } from './screen'

const media = new Media()
const films = new Films()
const node = new LoneNode(media.dir)
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  media.remove()
  films.remove()
})

test('from an empty folder through the set-up page to the restored library and a playing film', async ({
  page,
  faults,
}) => {
  const { owner, fake, inTelegram } = node
  const posts = '/channels/1700000001/messages'
  const readBackup = () =>
    owner.call<{ busy: boolean; recovery_key: string }>('GET /api/admin/backup')

  const { key, link } =
    await test.step('the data is lost, and a new library is tried', async () => {
      await owner.send([films.describe(films.indexLast())], await owner.addFolder('Evenings'))
      await owner.send([film('Gone.mp4')])
      const [rescued = 0, deleted = 0] = await owner.send([film('Rescued.mp4'), film('Old.mp4')])
      for (const id of [rescued, deleted]) await owner.call(`DELETE /api/files/${id}`)
      const { messages } = await inTelegram<{ messages: { id: number }[] }>('GET', posts)
      await owner.call('POST /api/admin/backup')
      await expect.poll(async () => (await readBackup()).busy).toBe(false)
      const key = (await readBackup()).recovery_key
      await inTelegram('DELETE', `${posts}/${messages[1]?.id ?? 0}`)
      await owner.call('POST /api/trash/restore', { file_ids: [rescued] })
      await owner.send([film('After the backup.mp4')])
      await node.kill()
      await owner.post({ media: film('While it was off.mp4') })
      await (await node.startNewLibrary()).send([film('Only a trial.mp4')])
      return { key, link: await node.startSetup() }
    })

  const at = (name: string) => expect(heading(page, name)).toBeVisible()
  const fill = async (label: string, text: string) => {
    await page.getByRole('textbox', { name: label }).fill(text)
    await button(page, 'Continue').click()
  }

  await test.step('the terms, the bot and the channel', async () => {
    const firstRead = page.waitForRequest('**/api/setup/step')
    await page.goto(link)
    expect(await (await firstRead).headerValue('cookie')).not.toBeNull()
    await expect(page.getByText('forbid using bots as cloud storage')).toBeVisible()
    await check(page, 'set-up terms')
    await page.getByLabel('API id').fill(String(fake.api_id))
    await fill('API hash', fake.api_hash)
    await fill('Token of the bot', fake.bots[0].token)
    await at('Your channel')
    await check(page, 'set-up channel')
    await button(page, 'I have a recovery key').click()
    await expect(page.getByText('The recovery key says which channel')).toBeVisible()
    await button(page, 'Back').click()
    await inTelegram('POST', posts, { items: [{ text: 'hello' }] })
    await button(page, /\(-1001700000001\)/).click()
  })

  await test.step('the key', async () => {
    await expect(page.getByText('This channel has backups of a library')).toBeVisible()
    await expect(button(page, 'Start a new, empty library')).toBeVisible()
    await fill('Recovery key', key.slice(0, -1) + (key.endsWith('2') ? '3' : '2'))
    await expect(page.getByRole('alert')).toContainText('has a typing mistake')
    await check(page, 'set-up recovery key')
    await fill('Recovery key', key.toLowerCase())
    await at('Helper bots')
    await button(page, 'Continue').click()
    await expect(page.getByText('The library had the address')).toBeVisible()
    await expect(page.getByLabel('Address')).toHaveValue(new URL(link).origin)
    await button(page, 'Continue').click()
  })

  await test.step('a restore that Telegram makes wait survives a reload, and can be stopped', async () => {
    await at('Restore')
    const silence = { method: 'messages.getMessages', count: 0, do: { drop: true } }
    await inTelegram('POST', '/faults', silence)
    await button(page, 'Restore').click()
    await expect(page.getByRole('status')).toContainText('Comparing the backup')
    await page.reload()
    await expect(page.getByRole('status')).toContainText('Comparing the backup')
    await expect(button(page, 'Restore')).toBeDisabled()
    await check(page, 'set-up restoring')
    await button(page, 'Stop').click()
    await inTelegram('DELETE', '/faults')
    await button(page, 'Restore').click()
  })

  await test.step('the report', async () => {
    await at('Your library is restored')
    const report = page.getByRole('list', { name: 'What was restored' })
    await expect(report).toContainText(/back with their \w+: 2/)
    await expect(report).toContainText('"Gone.mp4" is in the library, but does not play')
    await expect(button(page, 'Back')).toHaveCount(0)
    await check(page, 'set-up restored')
    await button(page, 'Start and log in').click()
  })

  await test.step('the administrator has the library, and the film plays', async () => {
    await at('Recently added')
    for (const title of ['After the backup', 'While it was off', 'Only a trial'])
      await expect(titles(page).getByText(title).first()).toBeVisible()
    await page.goto(new URL('/settings#backup', link).href)
    await button(page, 'Show key').click()
    await expect(page.getByText(key)).toBeVisible()
    await page.goto(new URL('/library', link).href)
    await page.getByRole('link', { name: 'Evenings' }).first().click()
    await page.getByRole('link', { name: 'Harbour at night' }).click()
    await plays(page)
  })

  await test.step('the trash waits for its owner', async () => {
    await page.goto(new URL('/trash', link).href)
    await expect(page.getByText('from an earlier state of the library')).toBeVisible()
    await expect(page.getByText('stays until you decide')).toHaveCount(2) // once for each file
    await check(page, 'restored trash')
    await button(page, 'Restore Rescued.mp4').click()
    await expect(button(page, 'Restore Rescued.mp4')).toHaveCount(0)
    await button(page, 'Empty the trash').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Delete for good' }).click()
    await expect(page.getByText('The trash is empty')).toBeVisible()
    await page.goto(new URL('/library', link).href)
    await expect(titles(page).getByText('Rescued').first()).toBeVisible()
  })
  forgiveFailedRequests(faults) // the page has asked for the node while it started
})
