import { createHash } from 'node:crypto'
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite'
import { readLanguages } from './languages.ts'

const LIST = 'virtual:languages'

/** Makes one file for each language, and the module that lists these files. */
export function languageFiles(): Plugin {
  let made: ReturnType<typeof makeFiles> | undefined
  const files = () => (made ??= makeFiles())
  return {
    name: 'language-files',
    resolveId: { filter: { id: RegExp(`^${LIST}$`) }, handler: () => `\0${LIST}` },
    load: {
      filter: { id: RegExp(`${LIST}$`) },
      handler() {
        const list = files().map(({ language, fileName }) => ({ ...language, url: `/${fileName}` }))
        return `export const translated = ${JSON.stringify(list)}`
      },
    },
    generateBundle() {
      for (const { fileName, source } of files()) this.emitFile({ type: 'asset', fileName, source })
    },
    configureServer({ middlewares }) {
      middlewares.use(({ url }, response, next) => {
        const file = files().find(({ fileName }) => url === `/${fileName}`)
        if (file) response.setHeader('Content-Type', 'application/json').end(file.source)
        else next()
      })
    },
  }
}

function makeFiles() {
  return readLanguages().map(({ language, texts }) => {
    const source = JSON.stringify({ ...texts, ...languageNames(language.tag) })
    const hash = createHash('sha256').update(source).digest('hex').slice(0, 8)
    return { language, source, fileName: `assets/language-${language.tag}-${hash}.json` }
  })
}

/** Chrome before 81 cannot name the language of a track, so it gets the names for all two-letter codes. */
function languageNames(locale: string) {
  const names = new Intl.DisplayNames(locale, { type: 'language', fallback: 'none' })
  const letters = Array.from('abcdefghijklmnopqrstuvwxyz')
  const codes = letters.flatMap((first) => letters.map((second) => first + second))
  return Object.fromEntries(codes.map((code) => [`language\u0004${code}`, names.of(code)]))
}

/**
 * The entry imports the app only when it has the language. This plugin lists the app's scripts
 * in the page, so that the browser downloads them at once all the same.
 */
export function preloadApp(): Plugin {
  return {
    name: 'preload-app',
    apply: 'build',
    transformIndexHtml(_, { bundle = {}, chunk: entry }) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const chunkOf = (source: string) =>
        chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(source)))
      const app = chunkOf('/src/app/main.tsx')
      const translator = chunkOf('/src/lib/language/translate.ts')
      if (!entry || !app || !translator) throw new Error('The build lacks main.tsx or translate.ts')
      const early = withImports(entry, chunks)
      if (early.includes(translator))
        throw new Error('The entry imports texts, which would stay English. Use them in main.tsx.')
      const later = withImports(app, chunks).filter((chunk) => !early.includes(chunk))
      return later.map(({ fileName }) => preload(fileName))
    },
  }
}

type Chunk = Rolldown.OutputChunk

/** Returns a chunk after all that it imports. */
function withImports(chunk: Chunk | undefined, all: Chunk[], seen = new Set<Chunk>()): Chunk[] {
  if (!chunk || seen.has(chunk)) return []
  seen.add(chunk)
  const imported = chunk.imports.map((name) => all.find(({ fileName }) => fileName === name))
  return [...imported.flatMap((one) => withImports(one, all, seen)), chunk]
}

function preload(file: string): HtmlTagDescriptor {
  const attrs = { rel: 'modulepreload', crossorigin: true, href: `/${file}` }
  return { tag: 'link', attrs, injectTo: 'head' }
}
