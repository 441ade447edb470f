import { existsSync } from 'node:fs'
import { defineConfig } from '@playwright/test'
import { TEST_LIMIT, WAIT_LIMIT } from './src/testing/wait'

// The browser is the system's: nothing is downloaded. Its services stay off, so that
// a request to a foreign host is always the app's own fault.
const flags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // As people have it; a browser without a screen would play at once.
  '--autoplay-policy=document-user-activation-required',
]

// The same Chromium without its own user interface needs a third less CPU.
const shell = '/usr/bin/chromium-headless-shell'

// `make soak`, `make bench` and a run for screenshots include the tests with the tag @long.
const long = ['TELEPLAY_SOAK', 'TELEPLAY_BENCH', 'SCREENSHOTS'].some((name) => name in process.env)

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  grepInvert: long ? [] : /@long/,
  fullyParallel: false,
  workers: 2,
  timeout: TEST_LIMIT,
  expect: { timeout: WAIT_LIMIT, toPass: { timeout: WAIT_LIMIT } },
  forbidOnly: process.env.CI !== undefined,
  reporter: 'list',
  use: {
    viewport: { width: 1280, height: 800 },
    // Without a graphics card, animations cost much CPU time.
    contextOptions: { reducedMotion: long ? 'no-preference' : 'reduce' },
    actionTimeout: WAIT_LIMIT,
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? (existsSync(shell) ? shell : '/usr/bin/chromium'),
      args: flags,
    },
    screenshot: 'only-on-failure',
  },
})
