import { isEnglish, localised } from './current'
import { isolate } from './isolate'

const formats = {
  and: localised((locale) => new Intl.ListFormat(locale, { type: 'conjunction' })),
  or: localised((locale) => new Intl.ListFormat(locale, { type: 'disjunction' })),
}

/** Joins names: "a, b and c". Without `word`, English has only commas, and other languages "and". */
export function formatList(names: readonly string[], word?: 'and' | 'or'): string {
  const items = names.map(isolate)
  return word === undefined && isEnglish()
    ? items.join(', ')
    : formats[word ?? 'and']().format(items)
}

export type Fact = string | number | false | null | undefined

/** Joins the facts that are not empty: "2019 · 1 h 52 min". Each keeps its place, whatever its direction. */
export function joinFacts(facts: readonly Fact[]): string {
  return facts.filter(Boolean).map(String).map(isolate).join(' · ')
}
