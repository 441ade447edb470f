import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import type { Plugin as PostcssPlugin } from 'postcss'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'

/** The node that `npm run dev` and `npm run preview` show: `teleplay demo` by default. */
const node = process.env.TELEPLAY_URL ?? 'http://127.0.0.1:8000'
// The Host stays the page's own, as a node wants Origin and Host to agree.
const proxy = { '^/(api|app|dav|jellyfin)\\b': { target: node, ws: true } }

const withPage = [
  'src/lib/{events,http}.test.ts',
  'src/features/player/api/{ticket,converted}.test.ts',
]

export default defineConfig({
  plugins: [react(), keepDist()],
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  css: { postcss: { plugins: [flexGap()] } },
  // With CORS, Vite would answer WebDAV's OPTIONS itself.
  server: { proxy, cors: false },
  preview: { proxy, cors: false },
  build: {
    // Chrome 76 is in Samsung televisions from 2021. `npm run check-build` checks the build for it.
    target: ['chrome76', 'firefox114', 'safari16.4'],
    // The Content-Security-Policy has no font-src data:, so nothing is inlined.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
  test: {
    // A test has several steps, each with a limit of its own, and a compiler may use the machine too.
    testTimeout: 120_000,
    restoreMocks: true,
    pool: 'threads',
    maxWorkers: 2,
    // jsdom takes longer to start than most tests, so only those have it that need a page.
    projects: [
      {
        extends: true,
        test: { environment: 'node', include: ['src/**/*.test.ts'], exclude: withPage },
      },
      {
        extends: true,
        test: {
          environment: 'jsdom',
          include: ['src/**/*.test.tsx', ...withPage],
          setupFiles: ['src/testing/setup.ts'],
        },
      },
    ],
  },
})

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

/** Go embeds dist, so the folder must stay in a clean checkout: its .gitkeep outlives a build. */
function keepDist(): Plugin {
  return {
    name: 'keep-dist',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: '.gitkeep', source: '' })
    },
  }
}
