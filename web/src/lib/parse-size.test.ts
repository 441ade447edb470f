import { expect, test } from 'vitest'
import { formatSize } from './format'
import { parseSize } from './parse-size'

const [MB, GB, TB] = [2 ** 20, 2 ** 30, 2 ** 40]

test.each([
  ['500 GB', 500 * GB],
  ['500', 500 * GB],
  [' 500gb ', 500 * GB],
  ['1.5 TB', 1.5 * TB],
  ['1,5t', 1.5 * TB],
  ['.25 TiB', TB / 4],
  ['750 MB', 750 * MB],
  ['2 terabytes', 2 * TB],
  ['1 000 GB', 1000 * GB],
  ['1\u202f000\u00a0GB', 1000 * GB],
  ['５００ ＧＢ', 500 * GB],
])('%s is a size', (text, bytes) => expect(parseSize(text)).toBe(bytes))

test.each([
  ...['', 'GB', '0', '0.00 TB', '-5 GB', '1e3', '5 GB 3', '5 0 GB', '50 %', '5 KB', '500 B'],
  ...['1,500 GB', '1.500 GB', '1.2.3', '2000 TB', '9'.repeat(400)],
])('“%s” is refused', (text) => expect(parseSize(text)).toBeUndefined())

test('each size that the app shows is read as that size, and no text gives an invalid one', () => {
  let seed = 1
  const random = () => (seed = (seed * 48_271) % 0x7fffffff) / 0x7fffffff
  const letters = '0123456789.,  -eGgTtMBbi'
  for (let n = 0; n < 2_000; n++) {
    const shown = formatSize(Math.round(2 ** (20 + 29 * random())))
    expect(formatSize(parseSize(shown) ?? 0)).toBe(shown)
    const text = Array.from({ length: n % 8 }, () => letters[Math.floor(random() * letters.length)])
    const bytes = parseSize(text.join('')) ?? 1
    expect(Number.isSafeInteger(bytes) && bytes > 0, text.join('')).toBe(true)
  }
})
