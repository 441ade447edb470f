import { expect, type Page } from '@playwright/test'
import {
  button,
  card,
  collectFaults,
  command,
  forgiveFailedRequests,
  heading,
  household,
  press,
  rail,
  row,
  test,
  tile,
  titles,
  toasts,
} from './app'
import { Films } from './demo'
import { note, type Person } from './household'
import { plays } from './screen'

const films = new Films()
let family: number
let film: number | undefined
let member: Person

const home = household(async (household) => {
  const { owner } = household
  member = await household.member()
  family = await owner.addFolder('Family', await owner.addFolder('Private'))
  ;[film] = await owner.send([films.describe(films.matroska())], family)
  await owner.send([note('Diary.txt')])
})
test.afterAll(() => films.remove())

const nameOf = ({ me }: Person) => [me.first_name, me.last_name].filter(Boolean).join(' ')

async function share(page: Page, who: string, right: string) {
  await button(page, /^Share/).click()
  await button(page.getByRole('group', { name: who }), right).click()
  await button(page, 'Save').click()
  await expect(page.getByRole('dialog')).toBeHidden()
}

test('several people: one library for the family, each with their own progress', async ({
  page,
  browser,
  faults,
}) => {
  const { owner } = home()
  const owners = await browser.newPage()
  collectFaults(owners.context(), faults)
  await owner.open(owners, `/folder/${family}`)
  await member.open(page, '/')
  await expect(heading(page, 'Your library is empty')).toBeVisible()

  await test.step('a shared folder appears by itself, and nothing else does', async () => {
    await share(owners, 'Everybody', 'Can watch')
    await expect(tile(row(page, 'Shared with me'), 'Family')).toContainText(`from ${nameOf(owner)}`)
    await expect(titles(page)).toHaveText(['Long way home', 'Family'])
    await card(page, 'Family').click()
    await expect(page.getByRole('navigation', { name: 'Breadcrumb' })).toHaveText('Library')
    await expect(button(page, 'New folder')).toBeHidden()
    await page.getByRole('searchbox').fill('private')
    await expect(heading(page, 'No results for “private”')).toBeVisible()
    await page.getByRole('searchbox').fill('way')
  })

  await test.step('the member watches and marks for themselves, and changes nothing', async () => {
    const poster = card(row(page, 'Films'), 'Long way home')
    await command(page, poster, 'More')
    await expect(page.getByRole('menuitem', { name: /Rename|Move|Delete|Minimum/ })).toHaveCount(0)
    await press(page, 'Escape')
    await page.getByRole('menuitem', { name: 'Add to favourites' }).click()
    await poster.click()
    await expect(page.getByRole('heading', { name: 'Long way home', level: 1 })).toBeVisible()
    await page.getByRole('link', { name: 'Play' }).click()
    await plays(page)
    await press(page, '5')
    await plays(page, 150)
    await page.goBack()
    await rail(page).getByRole('link', { name: 'Home' }).click()
    await expect(row(page, 'Continue watching')).toContainText('3 min left')
    await expect(titles(row(page, 'Favourites'))).toHaveText(['Long way home'])
    expect(await owner.file(film)).toMatchObject({ last_pos: null, favorite: false })
  })

  await test.step('removing the folder only takes it off the member’s list', async () => {
    await command(page, card(page, 'Family'), 'Remove from my library')
    await expect(heading(page, 'Your library is empty')).toBeVisible()
    expect(await owner.namesIn(family)).toHaveLength(1)
    await button(toasts(page), 'Undo').click()
    await expect(card(page, 'Family')).toBeVisible()
  })

  await test.step('what a member adds belongs to the owner', async () => {
    await share(owners, nameOf(member), 'Can add')
    const [added] = await member.send([note('Drawing.txt')])
    await member.open(page, '/library')
    await expect(card(page, 'Drawing')).toBeVisible()
    await card(page, 'Drawing').dragTo(card(page, 'Family'))
    await expect(heading(page, `Give “Drawing.txt” to ${nameOf(owner)}?`)).toBeVisible()
    await button(page, 'Move').click()
    await expect(card(owners, 'Drawing')).toBeVisible()
    expect(await member.file(added)).toMatchObject({ user_id: owner.me.id })
  })

  await test.step('the folder goes when the sharing ends', async () => {
    await card(page, 'Family').click()
    await share(owners, 'Everybody', 'No access')
    await share(owners, nameOf(member), 'No access')
    await expect(heading(page, 'This folder is not here any more')).toBeVisible()
    expect((await member.api.get(`/api/stream/${film ?? 0}`)).status()).toBe(404)
    forgiveFailedRequests(faults)
  })
  await owners.close()
})

test('the Share dialog shows Save in a small window', async ({ page }) => {
  await home().owner.open(page, `/folder/${family}`)
  await button(page, /^Share/).click()
  const last = page.getByRole('dialog').getByRole('group').last()
  await expect(page.getByRole('group', { name: nameOf(member) })).toBeVisible()
  for (const size of [
    { width: 740, height: 360 },
    { width: 320, height: 480 },
  ]) {
    await page.setViewportSize(size)
    await expect(button(page, 'Save')).toBeInViewport({ ratio: 1 })
    await last.scrollIntoViewIfNeeded()
    await expect(last).toBeInViewport()
  }
})

test('share a film: its public link plays without a login @long', async ({ page }) => {
  const { url } = await home().owner.call<{ url: string }>('POST /api/links', { file_id: film })
  await page.goto(url)
  await page.locator('video').click()
  await plays(page)
})
