/** The language of all texts in this folder. Screens take every text from here; ESLint checks that. */
export const LANGUAGE = 'en'

/** A text for each plural form of the language. "#" stands for the number. */
type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string }

const rules = new Intl.PluralRules(LANGUAGE)
const numbers = new Intl.NumberFormat(LANGUAGE)

/** Returns the form that fits the number: "1 file", "2,000 files". */
export function count(n: number, forms: Forms): string {
  return (forms[rules.select(n)] ?? forms.other).replace('#', numbers.format(n))
}
