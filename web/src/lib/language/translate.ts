import type { ReactElement, ReactNode } from 'react'
import { fill, lookUp, type Value } from './fill'

// The English text is the key of its translations in internal/texts/languages. `make gen` collects
// the texts from the calls of these functions, so each must be a literal.

/** The names of a text's placeholders. */
type Names<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Names<Rest> : never

/** One value for each placeholder. TypeScript does not know the content of joined literals. */
type Values<Text, V, Given = never> = string extends Text
  ? [values?: Record<string, V>]
  : [Exclude<Names<Text>, Given>] extends [never]
    ? []
    : [values: Record<Exclude<Names<Text>, Given>, V>]

type Plain = string | number
type AnyValues = Record<string, Value>

/** Translates a text, and fills its placeholders. A value may be an element, such as a link. */
export function t<S extends string>(text: S, ...values: Values<S, Plain>): string
export function t<S extends string>(text: S, ...values: Values<S, Value>): ReactNode
export function t(text: string, values?: AnyValues): string | ReactElement {
  return fill(lookUp(text) ?? text, values)
}

/** Translates a text that has several meanings in English. The context names the one here. */
export function tIn<S extends string>(context: string, text: S, ...values: Values<S, Plain>): string
export function tIn(context: string, text: string, values?: Record<string, Plain>): string {
  return fill(lookUp(`${context}\u0004${text}`) ?? text, values)
}

/** Translates a text in the form that fits the number, which fills the placeholder `count`. */
export function plural<One extends string, Other extends string>(
  count: number,
  one: One,
  other: Other,
  ...values: Values<One | Other, Plain, 'count'>
): string
export function plural<One extends string, Other extends string>(
  count: number,
  one: One,
  other: Other,
  ...values: Values<One | Other, Value, 'count'>
): ReactNode
export function plural(count: number, one: string, other: string, values?: AnyValues): ReactNode {
  return fill(lookUp(one, count) ?? (count === 1 ? one : other), { ...values, count })
}
