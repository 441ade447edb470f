import { defineConfig } from '@playwright/test'
import usual from '../../playwright.config'

// Playwright only runs these tests. The other config does not find them, because their names have no "spec".
export default defineConfig({
  ...usual,
  testDir: '.',
  testMatch: '*.journey.ts',
  outputDir: '../../test-results/webkit',
  projects: [{ name: 'MediaSource' }, { name: 'own HLS' }],
  use: {},
})
