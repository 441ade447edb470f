import { localised } from './current'

const grouped = localised((locale) => new Intl.NumberFormat(locale))
const percent = localised((locale) => new Intl.NumberFormat(locale, { style: 'percent' }))

const withDecimals = (minimumFractionDigits: number) =>
  localised(
    (locale) => new Intl.NumberFormat(locale, { minimumFractionDigits, useGrouping: false }),
  )
const decimals = [withDecimals(0), withDecimals(1), withDecimals(2)] as const

/** An amount, with its digits in groups: "2,000". */
export const formatCount = (n: number) => grouped().format(n)

/** A number without groups: "1.5". With `digits`, it has exactly so many decimals. */
export function formatNumber(n: number, digits?: 0 | 1 | 2): string {
  const rounded = digits === undefined ? n : Number(n.toFixed(digits))
  // Intl would write a negative zero with its sign.
  return decimals[digits ?? 0]().format(rounded === 0 ? 0 : rounded)
}

/** 42 → "42%". */
export const formatPercent = (n: number) => percent().format(n / 100)
