import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { button, test } from './app'
import { check } from './axe'
import { type Message, SAMPLES } from './demo'
import { LoneNode } from './lone-node'
import { plays } from './screen'

// Follows docs/START.md from its third part on. setup.spec.ts has the first two.

const dir = mkdtempSync(join(tmpdir(), 'teleplay-first-evening-'))
const node = new LoneNode(dir, { FFMPEG_PATH: 'off' })
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  rmSync(dir, { recursive: true })
})

const chatOf = (user: number) => `/users/${user}/chats/${node.fake.bots[0].id}`

test('the list on Home leads through the first evening', async ({ page, browser }) => {
  const { owner, fake, url, inTelegram } = node
  const link = (name: string) => page.getByRole('link', { name }).first()
  const wantDone = async (count: number) => {
    await link('Home').click()
    await expect(page.getByText(`${count} of 6 done`)).toBeVisible()
  }
  const upload = async (command: string, path: string) => {
    await button(page, 'Add files').click()
    const chooser = page.waitForEvent('filechooser')
    await page.getByRole('menuitem', { name: command }).click()
    await (await chooser).setFiles(path)
  }
  await owner.open(page, '/')
  await wantDone(0)
  await check(page, 'the list after the set-up')

  await test.step('save the recovery key', async () => {
    const download = page.waitForEvent('download')
    await button(page, 'Save the key').click()
    const { recovery_key } = await owner.call<Schemas['Backup']>('GET /api/admin/backup')
    expect(readFileSync(await (await download).path(), 'utf8')).toBe(`${recovery_key}\n`)
    await wantDone(1)
  })

  await test.step('add a film, and play it', async () => {
    const film = join(dir, 'Heat (1995).mp4')
    copyFileSync(join(SAMPLES, 'Films/Salt Road (2019)/Salt Road (2019).mp4'), film)
    await upload('Upload files…', film)
    await link('Films').click()
    await page.getByRole('main').getByRole('link', { name: 'Heat' }).click()
    await page.getByRole('link', { name: 'Play', exact: true }).click()
    await plays(page)
    await page.goBack()
    await wantDone(2)
  })

  await test.step('keep the photos at home', async () => {
    await upload('Upload a folder…', join(SAMPLES, 'Pictures'))
    await button(page, 'Keep “Pictures”').click()
    await wantDone(3)
  })

  await test.step('connect a television', async () => {
    await link('Show the steps').click()
    await button(page, /^LG/).click()
    await expect(page.getByRole('dialog')).toContainText(new URL(url).host)
    await page.keyboard.press('Escape')
    const television = await browser.newPage({
      userAgent: 'Mozilla/5.0 (Web0S; Linux/SmartTV) Chrome/120.0',
    })
    const generated = television.waitForResponse(/\/code\/generate$/)
    await television.goto(url)
    const { code } = (await (await generated).json()) as { code: string }
    const chat = chatOf(fake.users[0].id)
    await inTelegram('POST', `${chat}/messages`, { text: code })
    const text = await television.getByTestId('match').innerText()
    await expect(async () => {
      const { messages } = await inTelegram<{ messages: Message[] }>('GET', `${chat}?after_rev=0`)
      await inTelegram('POST', `${chat}/press`, { message_id: messages.at(-1)?.id, text })
    }).toPass()
    await expect(television.getByRole('link', { name: 'Heat' }).first()).toBeVisible()
    await television.close()
    await wantDone(4)
  })

  await test.step('invite the family', async () => {
    const { id } = await inTelegram<{ id: number }>('POST', '/users', { first_name: 'Carol' })
    await inTelegram('POST', `${chatOf(id)}/messages`, { text: '/start' })
    await expect.poll(() => owner.call('GET /api/admin/join-requests')).toHaveLength(1)
    await link('Open People').click()
    await button(page, 'Allow Carol').click()
    await button(page.getByRole('group', { name: 'Pictures' }), 'Can watch').click()
    await button(page, 'Allow').click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await wantDone(5)
  })

  await button(page, 'Dismiss this list').click()
  await expect(page.getByText('Finish setting up')).toBeHidden()
})
