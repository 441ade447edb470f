import { writeFileSync } from 'node:fs'
import { expect, test } from '@playwright/test'
import { Demo, Films } from './demo'
import { note } from './household'
import { HAS_OLD_BROWSER, OldBrowser } from './old-browser'

test.skip(!HAS_OLD_BROWSER, 'Chromium 77 needs Linux on x86-64')

let demo: Demo
let tv: OldBrowser
const films = new Films()

test.beforeAll(async () => {
  demo = await Demo.start()
  await demo.send({ media: note('Timetable.txt') }) // a second card for Home, below the album
  tv = await OldBrowser.start()
})

test.afterEach(() => expect(tv.faults).toEqual([]))

test.afterAll(async () => {
  await demo.stop()
  await tv.stop()
  films.remove()
})

const picture = (name: string) => tv.screenshot(test.info().outputPath(`${name}.png`))
const hasFocus = (name: string | RegExp) => expect.poll(() => tv.focused()).toMatch(name)
const shows = (text: string) => expect.poll(() => tv.text()).toContain(text)

const video = () =>
  tv.evaluate(() => {
    const media = document.querySelector('video')
    if (media === null) return { time: 0, width: 0, paused: true }
    return { time: media.currentTime, width: media.videoWidth, paused: media.paused }
  })

const cards = () => tv.evaluate(() => document.querySelectorAll('[data-card]').length)
/** The index of the card that has the focus, or -1. */
const focusedCard = () =>
  tv.evaluate(() =>
    [...document.querySelectorAll('[data-card]')].findIndex((card) =>
      (card.closest('li') as HTMLElement).contains(document.activeElement),
    ),
  )

const newestFile = () =>
  tv.evaluate(async () => {
    const response = await fetch('/api/files?file_type=video&sort=created_at&order=desc')
    const { files } = (await response.json()) as {
      files: [{ id: number; last_pos: number | null; thumbnail_url: string | null }]
    }
    return files[0]
  })

test('Chromium 77 with a remote control: log in, find a film and play it', async () => {
  test.slow()
  await test.step('log in by the code on the screen, after a look at the keypad', async () => {
    // Only the desktop layout offers the keypad.
    await tv.goto(demo.ready.url)
    expect(await tv.evaluate(() => navigator.userAgent)).toContain('Chrome/77.')
    await shows('When the bot asks, tap')
    await hasFocus('Type a code from the bot')
    await tv.press('Enter', 'ArrowDown', 'Enter')
    await tv.type('47')
    await hasFocus('2')
    expect(
      await tv.evaluate(() => [...document.querySelectorAll('input')].map((i) => i.value)),
    ).toEqual(['247'])
    await picture('keypad')
    await tv.press('Back')
    await shows('When the bot asks, tap')
    await tv.chooseTvLayout()
    await tv.goto(demo.ready.url)
    await shows('Scan the QR code, or send')
    await picture('login')
    const text = await tv.text()
    const question = await demo.say(/\/login \d{6}/.exec(text)?.[0] ?? '')
    await demo.press(question, /asks, tap\s+(\d+)/.exec(text)?.[1] ?? '')
  })

  await test.step('arrow keys lead from card to card', async () => {
    await expect.poll(cards).toBeGreaterThan(1)
    await hasFocus(/./)
    const visited = new Set([await focusedCard()])
    for (const key of ['ArrowRight', 'ArrowDown', 'ArrowLeft', 'ArrowDown'] as const) {
      await tv.press(key)
      visited.add(await focusedCard())
    }
    visited.delete(-1)
    expect(visited.size).toBeGreaterThan(1)
    await picture('cards')
  })

  await test.step('a new film appears without a reload', async () => {
    await demo.send({ media: films.withoutThumbnail(films.webm()) })
    await shows('Sunrise')
    const script = test.info().outputPath('Sunrise.en.ass')
    writeFileSync(
      script,
      'Style: Default,Arial,20\nDialogue: 0,0:00:00.00,0:10:00.00,,,0,0,0,,Good morning',
    )
    await demo.send({ media: films.withoutThumbnail(script) })
    const found = () => tv.evaluate(async () => (await fetch('/api/files?search=Sunrise')).text())
    await expect.poll(found).toContain('Sunrise.en.ass')
  })

  await test.step('the film plays', async () => {
    await tv.goto(`${demo.ready.url}/watch/${(await newestFile()).id}`)
    await expect.poll(async () => (await video()).time).toBeGreaterThan(0.5)
    expect(await video()).toMatchObject({ width: 960, paused: false })
    await hasFocus('Pause')
    await tv.press('Enter')
    await hasFocus('Play')
    const { time } = await video()
    await tv.press('ArrowRight', 'ArrowRight')
    // Each skip of 5 s may land on a keyframe a second earlier.
    await expect.poll(async () => (await video()).time).toBeGreaterThan(time + 7)
    await expect.poll(async () => (await newestFile()).last_pos).toBeGreaterThan(7)
    await picture('player')
  })

  await test.step('ASS appears as plain text', async () => {
    await tv.type('c')
    await expect
      .poll(() => tv.evaluate(() => document.querySelector('[data-subtitles] p')?.textContent))
      .toBe('Good morning')
    await picture('subtitles')
  })

  await test.step('the film gets a thumbnail', async () => {
    await tv.press('Enter')
    await expect.poll(async () => (await newestFile()).thumbnail_url).not.toBeNull()
  })

  await test.step('Back leaves the player', async () => {
    await tv.press('Back')
    await expect.poll(cards).toBeGreaterThan(0)
  })

  await test.step('hls.js plays a film in a new container', async () => {
    const before = (await newestFile()).id
    await demo.send({ media: films.withoutThumbnail(films.vp9()) })
    await expect.poll(async () => (await newestFile()).id).not.toBe(before)
    await tv.goto(`${demo.ready.url}/watch/${(await newestFile()).id}?t=10`)
    await hasFocus('Pause')
    await tv.type('i')
    await shows('New container')
    await tv.evaluate(() => {
      for (const button of document.querySelectorAll('button'))
        if (button.innerText === 'New container') button.click()
    })
    await expect.poll(() => tv.text()).toContain('Converted by')
    const { time } = await video()
    await expect.poll(async () => (await video()).time).toBeGreaterThan(Math.max(time, 10) + 0.5)
  })
})
