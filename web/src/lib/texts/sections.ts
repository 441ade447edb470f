import { isEnglish, localised } from '../language/current'
import { t } from '../language/translate'
import { workTexts } from './works'

/** Returns a function that writes a month such as "2024-05". */
function months(options: Intl.DateTimeFormatOptions) {
  // British English would write "Sept" and "05/24".
  const format = localised(
    (locale) => new Intl.DateTimeFormat(isEnglish() ? 'en' : locale, options),
  )
  return (label: string) => {
    const date = new Date(`${label}-15T12:00`)
    return Number.isNaN(date.getTime()) ? label : format().format(date)
  }
}

const month = months({ month: 'short', year: 'numeric' })
const shortMonth = months({ month: 'numeric', year: '2-digit' })

export const sectionTexts = {
  bar: t('Place in the list'),
  // Translators: {name} is a letter, a year or a month.
  within: (name: string) => t('Jump within {name}', { name }),
  partHint: t('The list continues from the name that you choose.'),
  back: t('Back'),
  /** The name of a section, from the server's label for it in an order. */
  name(label: string, sort: string): string {
    // Translators: the section of the films without a year, a length or a rating.
    if (label === '') return t('Unknown')
    if (sort === 'added') return month(label)
    if (sort === 'length') return label === '0' ? t('Shortest') : workTexts.length(Number(label))
    return sort === 'rating' ? `★ ${label}` : label
  },
  /** The same in at most five characters. */
  shortName(label: string, sort: string): string {
    if (label === '') return '?'
    if (sort === 'added') return shortMonth(label)
    return sort === 'length' ? `${label}′` : label
  },
}
