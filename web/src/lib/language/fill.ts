import { createElement, Fragment, type ReactElement } from 'react'
import { localised, translationOf } from './current'
import { isolate } from './isolate'
import { formatCount, formatNumber } from './numbers'

export type Value = string | number | ReactElement

const CATEGORIES = ['zero', 'one', 'two', 'few', 'many', 'other'] as const

const plurals = localised((locale) => {
  const rules = new Intl.PluralRules(locale)
  // A translation has no forms for the categories of fractions and millions.
  const used = new Set(Array.from({ length: 200 }, (_, n) => rules.select(n)))
  return { rules, order: CATEGORIES.filter((category) => used.has(category)) }
})

/** Returns the translation of a key, if there is one. Of a plural, it is the form for `count`. */
export function lookUp(key: string, count = 1): string | undefined {
  const found = translationOf(key)
  if (!Array.isArray(found)) return found
  const { rules, order } = plurals()
  return found[order.indexOf(rules.select(count))] ?? found[found.length - 1]
}

/**
 * Puts the values into their placeholders. The result is an element if one of the values is.
 * `translated` names the values that are in the text's own language, and so have its direction.
 */
export function fill(
  text: string,
  values?: Record<string, string | number>,
  translated?: string[],
): string
export function fill(text: string, values?: Record<string, Value>): string | ReactElement
export function fill(text: string, values?: Record<string, Value>, translated?: string[]) {
  if (values === undefined) return text
  const pieces = text.split(/\{(\w+)\}/).map((piece, i) => {
    if (i % 2 === 0) return piece
    const value = values[piece] ?? `{${piece}}`
    if (typeof value === 'number') return (piece === 'count' ? formatCount : formatNumber)(value)
    return typeof value === 'string' && !translated?.includes(piece) ? isolate(value) : value
  })
  return pieces.every((piece) => typeof piece === 'string')
    ? pieces.join('')
    : createElement(Fragment, null, ...pieces)
}
