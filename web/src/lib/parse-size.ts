import { sizeUnits } from './format'
import { latinDigits } from './language/digits'

/** The server takes no larger size. */
const LARGEST = 2 ** 50

/**
 * Reads a size as people type it: "500 GB", "1,5tb", "2 TiB", "1 000 G". A number alone means GB,
 * and units are counted in 1024s as in formatSize. Returns undefined for anything else, also for 0
 * and for "1,500 GB", which means different sizes in different countries.
 */
export function parseSize(text: string): number | undefined {
  const plain = withEnglishUnit(simplify(text)).replace(/(\d)\s(?=\d{3}(?!\d))/g, '$1')
  const match = /^(\d*[.,]\d{1,2}|\d+)\s*(?:([mgt])(?:i?b|(?:ega|iga|era)bytes?)?)?$/.exec(plain)
  if (match === null) return undefined
  const [, number = '', unit = 'g'] = match
  const bytes = Math.round(Number(number.replace(',', '.')) * 1024 ** (2 + 'mgt'.indexOf(unit)))
  return bytes > 0 && bytes <= LARGEST ? bytes : undefined
}

function simplify(text: string): string {
  const visible = text.normalize('NFKC').replace(/\p{Cf}/gu, '')
  // U+066B is the Arabic decimal sign.
  return latinDigits(visible).replace('\u066b', '.').toLowerCase().trim()
}

/** People edit a size that formatSize has written in their language. */
function withEnglishUnit(text: string): string {
  for (const [letter, unit] of Object.entries(sizeUnits)) {
    const word = simplify(unit(''))
    if (text.endsWith(word)) return `${text.slice(0, -word.length)}${letter}b`
  }
  return text
}
