import { expect, type Page } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import {
  button,
  card,
  forgiveFailedRequests,
  heading,
  household,
  press,
  rail,
  test,
  tile,
  titles,
} from './app'
import { check } from './axe'
import { film } from './household'

const home = household()

const focused = (page: Page) => page.locator(':focus')
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name })

test('a parent adds a child, who sees only her films until the PIN is given', async ({
  page,
  context,
  faults,
}) => {
  test.slow()
  const { owner } = home()
  await owner.send([film('Little Fox (2020).mkv')], await owner.addFolder('Cartoons'))
  const films = [film('Kite Day (2019).mkv'), film('Night Terror (2018).mkv')]
  await owner.send(films, await owner.addFolder('Cinema'))
  const works = () => owner.call<Schemas['WorkList']>('GET /api/works?kind=film')
  await expect.poll(async () => (await works()).works.length).toBe(3)
  await owner.call('POST /api/profiles', { name: 'Tom' })
  const refused: string[] = []
  context.on('response', (answer) => {
    if (answer.status() >= 400) refused.push(`${answer.status()} ${new URL(answer.url()).pathname}`)
  })

  await test.step('the parent adds the profile, sets the PIN and rates a film', async () => {
    await owner.open(page, '/settings/profiles')
    await expect(heading(page, 'Who is watching?')).toBeVisible()
    await press(page, 'Enter')
    await button(page, 'Add a profile').click()
    await page.getByLabel('Name', { exact: true }).fill('Mia')
    await page.getByLabel('Age limit').fill('6')
    await button(page.getByRole('group', { name: 'Cartoons' }), 'Yes').click()
    await expect(page.getByRole('dialog')).toContainText('Mia sees what is in “Cartoons”, and all')
    await check(page, 'add a profile')
    await button(page, 'Save').click()
    await expect(page.getByRole('dialog', { name: 'Set a PIN' })).toBeVisible()
    await check(page, 'the first child asks for a PIN')
    await page.getByLabel('New PIN').fill('5541')
    await page.getByLabel('Repeat the PIN').fill('5541')
    await press(page, 'Enter')
    await expect(button(page, 'Change the PIN')).toBeVisible()
    await check(page, 'profiles')

    await rail(page).getByRole('link', { name: 'Films' }).click()
    await card(page, 'Kite Day').click()
    await check(page, 'a film without an age')
    await button(page, 'Set an age rating').click()
    await page.getByLabel('Age in years').fill('6')
    await press(page, 'Enter')
    await expect(button(page, /^6\+/)).toBeVisible()
    await page.getByRole('searchbox').fill('terror')
    await press(page, 'Enter')
    await expect(titles(page).first()).toContainText('Night Terror')
    await rail(page).getByRole('link', { name: 'Home' }).click()
  })

  const other = await context.newPage()
  await test.step('a new tab asks, and the child’s choice also changes the first tab', async () => {
    await other.goto(home().demo.ready.url + '/films')
    await expect(heading(other, 'Who is watching?')).toBeVisible()
    await check(other, 'who is watching')
    await press(other, 'ArrowRight', 'ArrowRight')
    await expect(focused(other)).toContainText('Mia')
    await press(other, 'Enter')
    await expect(titles(other)).toHaveText(['Kite Day', 'Little Fox'])
    await other.close()

    await expect(button(page, 'Account, Mia')).toBeVisible()
    // A request of this tab may have been on its way while the other one switched.
    refused.length = 0
    forgiveFailedRequests(faults)
    await page.goBack()
    await expect(page).toHaveURL(/\/$/)
    await page.reload()
    await page.getByRole('searchbox').click()
    await expect(card(page, 'Little Fox').first()).toBeVisible()
    await expect(page.locator('body')).not.toContainText(/terror/i)
  })

  await test.step('the child is offered only what works', async () => {
    for (const name of await rail(page).getByRole('link').allInnerTexts()) {
      await rail(page).getByRole('link', { name }).click()
      await expect(page.locator('main:not([aria-busy=true]) h1')).toHaveText(name)
      await expect(page.locator('body')).not.toContainText(/Trash|Add files|New folder|terror/i)
    }
    await check(page, 'settings of a child')
    await rail(page).getByRole('link', { name: 'Films' }).click()
    await tile(page, 'Little Fox').click({ button: 'right' })
    await menuItem(page, 'Mark as watched').click()
    await card(page, 'Little Fox').click()
    await button(page, 'Actions for Little Fox').click()
    await expect(menuItem(page, 'Mark as')).toHaveText(/unwatched|not watched/)
    await expect(page.getByRole('menu')).not.toContainText('Keep')
    for (const submenu of ['Share', 'More']) {
      await menuItem(page, submenu).click()
      await expect(page.getByRole('menu')).not.toContainText(/Delete|Rename|Move|Public/)
      await press(page, 'Escape')
    }
    await press(page, 'Escape')
  })

  await test.step('a remote control enters the PIN', async () => {
    await button(page, 'Account, Mia').click()
    await menuItem(page, 'Switch profile').click()
    await expect(focused(page)).toContainText('Mia')
    await press(page, 'ArrowLeft', 'ArrowLeft', 'Enter')
    await expect(focused(page)).toHaveText('5')
    await page.keyboard.type('0000\n')
    await expect(page.getByRole('alert')).toHaveText('This PIN is wrong. Try again.')
    await press(page, 'ArrowUp', 'ArrowUp', 'ArrowLeft', 'Enter', 'Enter')
    await check(page, 'the PIN pad')
    await press(page, 'ArrowLeft', 'Enter', 'ArrowUp', 'Enter')
    await press(page, 'ArrowRight', 'ArrowRight', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter')
    await expect(card(page, 'Night Terror').first()).toBeVisible()
  })

  expect(refused).toEqual(['403 /api/auth/profile'])
})
