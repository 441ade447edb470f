// Checks that the oldest browser can run the build in dist: its syntax, functions and styles.
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import doiuse from 'doiuse'
import { ESLint } from 'eslint'
import compat from 'eslint-plugin-compat'
import es from 'eslint-plugin-es-x'
import postcss from 'postcss'

const OLDEST = 'chrome 76'

const cwd = join(import.meta.dirname, '../dist/assets')
const faults = [...(await checkScripts()), ...(await checkStyles())]
console.log([...faults, `${faults.length} faults in the build for ${OLDEST}`].join('\n'))
process.exitCode = faults.length > 0 ? 1 : 0

async function checkScripts() {
  const off = (...names) => Object.fromEntries(names.map((name) => [`es-x/no-${name}`, 'off']))
  const eslint = new ESLint({
    cwd,
    cache: true,
    cacheStrategy: 'content',
    cacheLocation: join(import.meta.dirname, '../node_modules/.cache/eslint-build'),
    overrideConfigFile: true,
    overrideConfig: {
      plugins: { compat, 'es-x': es },
      linterOptions: { noInlineConfig: true, reportUnusedDisableDirectives: 'off' },
      settings: {
        browsers: [OLDEST],
        polyfills: ['Promise.any', 'AbortSignal.any', 'AbortSignal.timeout'],
        // Reports each method with the name of a new one, as the types are not known.
        'es-x': { aggressive: true },
      },
      rules: {
        'compat/compat': 'error',
        ...es.configs['flat/restrict-to-es2020'].rules,
        'es-x/no-optional-chaining': 'error',
        'es-x/no-nullish-coalescing-operators': 'error',
        // The oldest browser has these.
        ...off('numeric-separators', 'error-cause'),
        ...off('class-instance-fields', 'class-static-fields', 'class-private-fields'),
        // src/app/older-browsers.ts adds these.
        ...off('array-prototype-at', 'string-prototype-at'),
        ...off('string-prototype-replaceall', 'promise-any'),
        // Methods of arrays have the same names.
        ...Object.fromEntries(
          Object.keys(es.configs['flat/no-iterator-helpers'].rules).map((rule) => [rule, 'off']),
        ),
      },
    },
  })
  const results = await eslint.lintFiles('*.js')
  const faults = results.flatMap(({ filePath, messages }) =>
    messages.map(({ line, column, message }) => `${filePath}:${line}:${column}: ${message}`),
  )
  const harmless = [
    // hls.js catches the error of this call.
    /\/hls-[^/]+: Crypto\.randomUUID/,
    // libpgs has a replacement for the first, and its rectangles have a method named like the second.
    /\/libpgs-[^/]+: .*'(Object\.hasOwn|Set\.prototype\.union)'/,
  ]
  return faults.filter((fault) => !harmless.some((known) => known.test(fault)))
}

async function checkStyles() {
  const faults = []
  const check = doiuse({
    browsers: [OLDEST],
    ignore: [
      'flexbox-gap', // vite.config.ts adds margins
      'css-scrollbar', // only a colour
      // A browser drops rules with these selectors, and the page works without them.
      'css-focus-visible',
      'css-has',
      'css-not-sel-list',
    ],
    onFeatureUsage({ feature, featureData, usage, message }) {
      // doiuse mistakes the minmax() of grids for max().
      if (feature === 'css-math-functions' && !/\b(min|max|clamp)\(/.test(usage.value)) return
      if (featureData.missing && !inSupports(usage)) faults.push(message)
    },
  })
  for (const name of (await readdir(cwd)).filter((name) => name.endsWith('.css'))) {
    const from = join(cwd, name)
    const { root } = await postcss([check]).process(await readFile(from), { from })
    // The build replaces these by older properties, but not if their value has a variable.
    root.walkDecls(/^(inset|(margin|padding|border)-(inline|block)$)/, (style) => {
      if (!inSupports(style)) faults.push(`${from}: ${OLDEST} does not know "${style}"`)
    })
  }
  return faults
}

/** Whether browsers without the feature skip the style. */
function inSupports(node) {
  return node !== undefined && (node.name === 'supports' || inSupports(node.parent))
}
