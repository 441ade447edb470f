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
