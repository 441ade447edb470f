import type { Schemas } from '@/lib/api.gen'

/** Divides sorted titles as the server does; see its TestPartsOfSections. */
export function sectionsOf(titles: string[]): Schemas['WorkSection'][] {
  const letters = titles.map((title) => title.charAt(0))
  return [...new Set(letters)].map((label) => {
    const offset = letters.indexOf(label)
    const count = letters.lastIndexOf(label) + 1 - offset
    const length = Math.min(Math.floor(count / 16), 64)
    const start = (n: number) => offset + Math.floor((n * count) / length)
    const parts = Array.from({ length }, (_, n) => ({
      label: titles[start(n)] ?? '',
      offset: start(n),
      count: start(n + 1) - start(n),
    }))
    return { label, offset, count, parts: length > 1 ? parts : undefined }
  })
}

/** Returns 3,000 titles such as "Ma 7". 400 begin with `crowded`, and the others share the rest. */
export function manyTitles(alphabet: string, crowded: string): string[] {
  const others = alphabet.replace(crowded, '')
  const before = (n: number) => Math.floor((n * 2_600) / others.length)
  return alphabet.split('').flatMap((letter) => {
    const n = others.indexOf(letter)
    const length = n < 0 ? 400 : before(n + 1) - before(n)
    return Array.from({ length }, (_, i) => `${letter}a ${i + 1}`)
  })
}

export const LATIN = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Returns the fewest arrow keys from `start` to each place that at most `limit` of them reach. */
export function waysFrom(
  start: number,
  next: (key: string, place: number) => number | undefined,
  limit = 30,
): Map<number, string[]> {
  const ways = new Map<number, string[]>([[start, []]])
  for (const [place, keys] of ways)
    for (const key of ['ArrowDown', 'ArrowRight', 'ArrowLeft', 'ArrowUp']) {
      const to = keys.length < limit ? next(key, place) : undefined
      if (to !== undefined && !ways.has(to)) ways.set(to, [...keys, key])
    }
  return ways
}
