// Uses an add-on with Stremio's engine, as its apps do, and prints what it has found as JSON.
const { readFileSync } = require('node:fs')
const { lintManifest } = require('stremio-addon-linter')

const addOn = process.argv[1]

// The engine expects a web worker. It also asks Stremio's services, so only requests to the add-on are sent.
const send = fetch
const stored = new Map()
Object.assign(globalThis, {
  self: globalThis,
  document: { baseURI: addOn },
  app_version: '5.0.0',
  WorkerGlobalScope: class {
    static [Symbol.hasInstance] = (value) => value === globalThis
  },
  get_location_hash: async () => '',
  local_storage_get_item: async (key) => stored.get(key) ?? null,
  local_storage_set_item: async (key, value) => void stored.set(key, value),
  local_storage_remove_item: async (key) => void stored.delete(key),
  fetch: async (request) => {
    if (new URL(request.url).origin !== new URL(addOn).origin) throw new TypeError('offline')
    return send(request, { redirect: 'error' })
  },
})
Object.defineProperty(globalThis, 'navigator', { value: { language: 'en' } })
const print = console.log
console.log = console.error
const engine = require('@stremio/stremio-core-web/stremio_core_web.js')

let changed = () => {}

/** Returns the first result of pick that is not empty, for the states of one of the engine's models. */
async function until(model, pick) {
  for (;;) {
    const next = new Promise((resolve) => (changed = resolve))
    const found = pick(engine.get_state(model))
    if (found) return found
    await next
  }
}

/** Returns the content of something that the engine loads, or nothing while it loads. */
function ready(loaded) {
  if (loaded?.content?.type === 'Err') throw new Error(JSON.stringify(loaded))
  return loaded?.content?.type === 'Ready' ? loaded.content.content : undefined
}

const act = (model, action, args) => engine.dispatch({ action, args }, model, '')
const load = (model, name, args) => act(model, 'Load', { model: name, args })
const pathOf = (resource, type, id, extra = []) => ({ resource, type, id, extra })
const isOurs = (loaded) => loaded?.addon?.manifest.name === 'TelePlay'
const names = (list) => list.map(({ name }) => name).join(', ')

async function install() {
  load('addon_details', 'AddonDetails', { transportUrl: addOn })
  const found = await until('addon_details', (state) => ready(state.remoteAddon))
  act(undefined, 'Ctx', { action: 'InstallAddon', args: found })
  await until('ctx', (state) => state.profile.addons.some((one) => one.transportUrl === addOn))
  return found.manifest
}

async function search(type, text) {
  load('search', 'CatalogsWithExtra', { type, extra: [['search', text]] })
  act('search', 'CatalogsWithExtra', { action: 'LoadRange', args: { start: 0, end: 100 } })
  return until('search', (state) => ready(state.catalogs.find(isOurs)))
}

async function discover(genre) {
  const path = pathOf('catalog', 'movie', 'films', [['genre', genre]])
  load('discover', 'CatalogWithFilters', { request: { base: addOn, path } })
  return until('discover', (state) => ready(state.catalog))
}

/** Opens the page of a film or a series, and returns it with the streams of the film or of one episode. */
async function open(type, id, video = id) {
  const paths = { metaPath: pathOf('meta', type, id), streamPath: pathOf('stream', type, video) }
  load('meta_details', 'MetaDetails', paths)
  const streams = await until('meta_details', (state) => ready(state.streams.find(isOurs)))
  const meta = await until('meta_details', (state) => isOurs(state.metaItem) && ready(state.metaItem))
  return { ...paths, meta, streams }
}

/** Starts the first stream of an episode, and returns the stream with which the player would continue. */
async function nextAfter({ metaPath, streamPath, streams }) {
  load('player', 'Player', {
    stream: streams[0],
    metaRequest: { base: addOn, path: metaPath },
    streamRequest: { base: addOn, path: streamPath },
  })
  const { deepLinks, id } = await until('player', (state) => state.nextVideo?.deepLinks.player && state.nextVideo)
  return { id, stream: engine.decode_stream(decodeURIComponent(deepLinks.player.split('/')[2])) }
}

async function main() {
  const wasm = readFileSync(require.resolve('@stremio/stremio-core-web/stremio_core_web_bg.wasm'))
  await engine.default({ module_or_path: wasm })
  await engine.initialize_runtime(() => changed())
  const manifest = await install()
  const lint = lintManifest(await (await send(addOn)).json())
  const [found] = await search('series', 'coast')
  const series = await open('series', found.id, `${found.id}:1:1`)
  const next = await nextAfter(series)
  const byGenre = (await discover('Drama')).find(({ name }) => name === 'Harbour')
  const film = await open('movie', byGenre.id)
  const byIMDb = await open('movie', 'tt0000007')
  print(
    JSON.stringify({
      lint: `${lint.valid} ${[...lint.errors, ...lint.warnings].join(', ')}`.trim(),
      logo: manifest.logo,
      search: names(await search('movie', 'harbour/seas')),
      series: `${series.meta.name}, ${series.meta.releaseInfo}, ${series.meta.description}`,
      episodes: series.meta.videos.map(({ season, episode }) => `S${season}E${episode}`).join(' '),
      next: `${next.id.replace(found.id, '')} ${next.stream.behaviorHints.filename}`,
      film: `${film.meta.name}: ${names(film.meta.links.filter(({ category }) => category === 'Genres'))}`,
      byIMDb: byIMDb.streams.map(({ behaviorHints }) => behaviorHints.filename).join(', '),
      poster: series.meta.poster,
      video: next.stream.url,
      subtitle: next.stream.subtitles[0].url,
    }),
  )
  process.exit() // the engine's timers would run for ever
}

main()
