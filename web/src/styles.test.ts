import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Declaration, list, parse } from 'postcss'
import { expect, test } from 'vitest'

const src = import.meta.dirname
// The player's timeline and its buttons run from left to right in all languages.
const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter(
  (file) => file.endsWith('.css') && !file.startsWith('features/player/skin'),
)

function isOneSided({ prop, value, parent }: Declaration): boolean {
  if (/^(margin|padding|inset|scroll-padding|border-width)$/.test(prop)) {
    const [, right, , left = right] = list.space(value)
    return left !== right
  }
  // "start" follows the direction of a user's text, and var(--start) that of the page.
  if (/^(text-align|float|transform-origin)$/.test(prop))
    return list.space(value).some((word) => /^(left|right|start|end)$/.test(word))
  const opposite = prop.replace(/\b(left|right)\b/, (side) => (side === 'left' ? 'right' : 'left'))
  const isCentred = prop === 'left' && value.includes('50%')
  return (
    !isCentred &&
    !parent?.some((one) => one.type === 'decl' && one.prop === opposite && one.value === value)
  )
}

/** Returns the styles that stay on their side in a right-to-left page, unless the comment "not mirrored" follows. */
function oneSided(css: string): string[] {
  const found: string[] = []
  parse(css).walkDecls((style) => {
    if (isOneSided(style) && style.next()?.toString() !== '/* not mirrored */')
      found.push(style.toString())
  })
  return found
}

test('styles use -inline-start, -inline-end, var(--start) and var(--end) instead of left and right', () => {
  const found = files.flatMap((file) =>
    oneSided(readFileSync(join(src, file), 'utf8')).map((style) => `${file}: ${style}`),
  )
  expect(found).toEqual([])
})

test.each([
  'right: 0',
  'margin-left: 1px',
  'padding: 0 1px 0 2px',
  'text-align: left',
  'border-top-left-radius: 1px',
])('the check finds %s', (style) => expect(oneSided(`a { color: red; ${style} }`)).toEqual([style]))
