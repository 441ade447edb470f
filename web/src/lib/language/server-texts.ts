import type { Schemas } from '../api.gen'
import { fill, lookUp } from './fill'

/** Translates a sentence of the server. Returns undefined if a part of it has no translation. */
export function translateText(text: Schemas['Text'] | null | undefined): string | undefined {
  if (!text) return undefined
  const values: Record<string, string | number> = {}
  const nested: string[] = []
  for (const [name, given] of Object.entries(text.values ?? {})) {
    const value = typeof given === 'object' ? translateText(given) : given
    if (value === undefined) return undefined
    if (value !== given) nested.push(name)
    values[name] = value
  }
  const found = lookUp(text.key, Number(values.count ?? 1))
  return found && fill(found, values, nested)
}
