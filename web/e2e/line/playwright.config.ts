import { defineConfig } from '@playwright/test'
import usual from '../../playwright.config'

const { launchOptions } = usual.use ?? {}

// "tpbench line" runs this. The other config does not find viewers.driver.ts, because its name has no "spec".
export default defineConfig({
  ...usual,
  testDir: '.',
  testMatch: '*.driver.ts',
  timeout: 0,
  use: {
    ...usual.use,
    // Without a graphics card, a larger picture costs much CPU time.
    viewport: { width: 480, height: 270 },
    launchOptions: {
      ...launchOptions,
      args: [...(launchOptions?.args ?? []), '--autoplay-policy=no-user-gesture-required'],
    },
    screenshot: 'off',
  },
})
