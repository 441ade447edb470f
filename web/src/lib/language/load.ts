import { currentLanguage, type Language, setLanguage, type Translations } from './current'

/** In ms. A slower download continues, so that the browser has the file at the next start. */
const LOAD_WITHIN = 8_000

/** Makes a language the page's. The page stays English if the texts do not arrive. */
export async function loadLanguage(language: Language & { url?: string }): Promise<void> {
  if (language.url === undefined) return
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, LOAD_WITHIN))
  const texts = await Promise.race([download(language.url), late])
  if (texts) setLanguage(language, texts)
  const { tag, direction } = currentLanguage()
  Object.assign(document.documentElement, { lang: tag, dir: direction })
}

async function download(url: string): Promise<Translations | undefined> {
  try {
    const response = await fetch(url)
    return response.ok ? ((await response.json()) as Translations) : undefined
  } catch {
    return undefined
  }
}
