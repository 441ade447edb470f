// Logs in with a login link, opens a film in Chromium, and prints the second at which the web app has begun to play.
const { existsSync } = require('node:fs')
const { chromium } = require('@playwright/test')

const [link, film] = process.argv.slice(1)
const shell = '/usr/bin/chromium-headless-shell'

async function main() {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? (existsSync(shell) ? shell : '/usr/bin/chromium'),
    args: ['--disable-gpu', '--autoplay-policy=no-user-gesture-required', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
    timeout: 0,
  })
  const page = await browser.newPage({ reducedMotion: 'reduce', bypassCSP: true })
  page.setDefaultTimeout(0)
  const { origin, hash } = new URL(link)
  const data = { key: hash.replace('#k=', '') }
  await page.request.post(`${origin}/api/auth/web-link`, { data, headers: { origin }, failOnStatusCode: true, timeout: 0 })
  await page.goto(film)
  const start = await page.waitForFunction(() => {
    const played = document.querySelector('video')?.played
    return played?.length > 0 && played.end(0) > played.start(0) && [played.start(0)]
  })
  console.log((await start.jsonValue())[0])
  await browser.close()
}
main()
