import { prefer, preferences } from '@/lib/preferences'

const MOST = 8

/** Puts a search first among the recent ones. */
export function rememberSearch(text: string): void {
  const words = text.trim()
  if (words === '') return
  const others = preferences.get().searches.filter((one) => one !== words)
  prefer({ searches: [words, ...others].slice(0, MOST) })
}
