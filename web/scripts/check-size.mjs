// Checks the size of the build in dist, as it is sent: compressed with gzip.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

const dist = join(import.meta.dirname, '../dist')
const assets = readdirSync(join(dist, 'assets'))
const page = readFileSync(join(dist, 'index.html'), 'utf8')
const read = (name) => readFileSync(join(dist, 'assets', name))
const kB = (names) => names.reduce((sum, name) => sum + gzipSync(read(name)).length, 0) / 1000

const scripts = assets.filter((name) => name.endsWith('.js'))
// The page lists the script that loads the language, and those of the app that it then imports.
const entry = scripts.filter((name) => page.includes(name))

/** Returns a script with all that it imports at once. */
function withImports(name, found = new Set()) {
  if (found.has(name)) return found
  found.add(name)
  for (const [, other] of String(read(name)).matchAll(
    /(?:from|import)\s*["']\.\/([^"']+\.js)["']/g,
  ))
    withImports(other, found)
  return found
}

/** Returns the scripts that a screen needs in addition to the entry. */
function addedBy(screen) {
  const all = withImports(scripts.find((name) => name.startsWith(screen)))
  return [...all].filter((name) => !entry.includes(name))
}

const player = addedBy('watch-screen')
const sizes = [
  ['the entry', kB(entry), 150, 'kB'],
  ['scripts of the entry that the page does not list', addedBy('main-').length, 0, 'files'],
  ['the first view of the library', kB([...entry, ...addedBy('library-screens')]), 270, 'kB'],
  ['the player', kB(player), 54, 'kB'],
  [
    'hls.js, for converted films',
    kB(addedBy('hls').filter((name) => !player.includes(name))),
    125,
    'kB',
  ],
  [
    'assjs, for styled subtitles',
    kB(scripts.filter((name) => name.startsWith('subtitle-styled'))),
    20,
    'kB',
  ],
  ['all styles', kB(assets.filter((name) => name.endsWith('.css'))), 26, 'kB'],
  ['fonts', assets.filter((name) => /\.(woff2?|ttf|otf)$/.test(name)).length, 1, 'file'],
]
for (const [what, size, limit, unit] of sizes) {
  const tooLarge = size > limit
  console.log(`${what}: ${Math.ceil(size)} of ${limit} ${unit}${tooLarge ? ', too large' : ''}`)
  if (tooLarge) process.exitCode = 1
}
