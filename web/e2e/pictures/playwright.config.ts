import { defineConfig } from '@playwright/test'
import usual from '../../playwright.config'

// "make pictures" runs this. The other config does not find manual.pictures.ts, because its name has no "spec".
export default defineConfig({
  ...usual,
  testDir: '.',
  testMatch: '*.pictures.ts',
  outputDir: '../../test-results/pictures',
  use: { ...usual.use, colorScheme: 'dark' },
})
