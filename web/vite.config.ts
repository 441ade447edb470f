import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import type { Plugin as PostcssPlugin } from 'postcss'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { languageFiles, preloadApp } from './scripts/language-plugins.ts'
import { TEST_LIMIT, WAIT_LIMIT } from './src/testing/wait.ts'

/** The node that `npm run dev` and `npm run preview` show: `teleplay demo` by default. */
const node = process.env.TELEPLAY_URL ?? 'http://127.0.0.1:8000'
// The Host stays the page's own, as a node wants Origin and Host to agree.
const proxy = { '^/(api|app|dav|jellyfin|stremio)\\b': { target: node, ws: true } }

const withPage = [
  'src/lib/{events,http}.test.ts',
  'src/features/player/api/{ticket,converted,try-rate}.test.ts',
]
// In the pool vmThreads, a test cannot replace `location`.
const withOwnLocation = ['src/app/{use-fresh-page,language-change,reload-when-back}.test.tsx']
const page = {
  environment: 'jsdom',
  setupFiles: ['src/testing/streams.ts', 'src/testing/setup.ts'],
}

export default defineConfig({
  plugins: [react(), languageFiles(), preloadApp(), keepDist()],
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  css: { modules: { generateScopedName }, postcss: { plugins: [flexGap(), inlineInset()] } },
  // With CORS, Vite would answer WebDAV's OPTIONS itself.
  server: { proxy, cors: false },
  preview: { proxy, cors: false },
  build: {
    // Chrome 76 is in Samsung televisions from 2021. `npm run check-build` checks the build for it.
    target: ['chrome76', 'firefox114', 'safari16.4'],
    // The Content-Security-Policy has no font-src data:, so nothing is inlined.
    assetsInlineLimit: 0,
    // All styles in one file are a third smaller than a file for each screen.
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: {
        // Each screen needs all that main.tsx imports, and one file compresses better than twenty.
        codeSplitting: {
          groups: [
            { name: 'entry', tags: ['$initial'], priority: 1 },
            { name: 'main', test: /src\/app\/main\.tsx$/ },
            // The library and the player need all of these. Parts that load later would split them into small files.
            { name: 'tracks', test: /src\/lib\/(subtitles|download)\.ts$/ },
          ],
        },
      },
    },
  },
  test: {
    testTimeout: TEST_LIMIT,
    hookTimeout: WAIT_LIMIT,
    restoreMocks: true,
    // This pool loads jsdom once for each worker, not for each file.
    pool: 'vmThreads',
    maxWorkers: 2,
    // jsdom takes longer to start than most tests, so only those have it that need a page.
    projects: [
      {
        extends: true,
        test: { environment: 'node', include: ['src/**/*.test.ts'], exclude: withPage },
      },
      {
        extends: true,
        test: { ...page, include: ['src/**/*.test.tsx', ...withPage], exclude: withOwnLocation },
      },
      { extends: true, test: { ...page, include: withOwnLocation, pool: 'threads' } },
    ],
  },
})

/** All classes of a file share their prefix. Vite's names end with a line number, and compress worse. */
function generateScopedName(name: string, file: string): string {
  const path = relative(import.meta.dirname, file).replaceAll('\\', '/')
  return `_${createHash('sha256').update(path).digest('hex').slice(0, 6)}_${name}`
}

/** Chrome before 84 has no gap between the items of a flexbox, so there the items get margins. */
function flexGap(): PostcssPlugin {
  return {
    postcssPlugin: 'flex-gap',
    Once(root, helpers) {
      root.walkRules((rule) => {
        const values = new Map<string, string>()
        rule.walkDecls(({ prop, value }) => void values.set(prop, value))
        const gap = values.get('gap')?.split(' ').pop()
        if (gap === undefined || !values.get('display')?.endsWith('flex')) return
        const { source } = rule
        const margin = (items: string, prop: string) =>
          helpers.rule({
            selectors: rule.selectors.map((selector) => `${selector} > ${items}`),
            nodes: [helpers.decl({ prop, value: gap, source })],
            source,
          })
        const nodes = [
          margin('* + *', 'margin-inline-start'),
          // An icon before text. One with a label is alone.
          margin(':only-child:not([aria-label])', 'margin-inline-end'),
        ]
        // No query tells whether there is such a gap, but the value revert came with it.
        const params = 'not (color: revert)'
        rule.after(helpers.atRule({ name: 'supports', params, nodes, source }))
      })
    },
  }
}

/**
 * Chrome before 87 has no inset-inline-start and -end. Vite's replacement follows a list of languages
 * and not `dir`. This one sets the opposite side to auto, so an element can use only one of the two.
 */
function inlineInset(): PostcssPlugin {
  return {
    postcssPlugin: 'inline-inset',
    Once(root) {
      root.walkDecls(/^inset-inline-(start|end)$/, (style) => {
        const [left, right] = style.prop.endsWith('start') ? ['rtl', 'ltr'] : ['ltr', 'rtl']
        if (style.value !== 'auto') {
          style.cloneBefore({ prop: 'left', value: `var(--auto-if-${left}, ${style.value})` })
          style.cloneBefore({ prop: 'right', value: `var(--auto-if-${right}, ${style.value})` })
        }
        style.remove()
      })
    },
  }
}

/** Go embeds dist, so the folder must stay in a clean checkout: its .gitkeep outlives a build. */
function keepDist(): Plugin {
  return {
    name: 'keep-dist',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: '.gitkeep', source: '' })
    },
  }
}
