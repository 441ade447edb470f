import { workTexts } from './works'

const month = (label: string, options: Intl.DateTimeFormatOptions) =>
  new Date(`${label}-15T12:00`).toLocaleDateString('en', options)

export const sectionTexts = {
  bar: 'Place in the list',
  within: (name: string) => `Jump within ${name}`,
  partHint: 'The list continues from the name that you choose.',
  back: 'Back',
  /** The name of a section, from the server's label for it in an order. */
  name(label: string, sort: string): string {
    if (label === '') return 'Unknown'
    if (sort === 'added') return month(label, { month: 'short', year: 'numeric' })
    if (sort === 'length') return label === '0' ? 'Shortest' : workTexts.length(Number(label))
    return sort === 'rating' ? `★ ${label}` : label
  },
  /** The same in at most five characters. */
  shortName(label: string, sort: string): string {
    if (label === '') return '?'
    if (sort === 'added') return month(label, { month: 'numeric', year: '2-digit' })
    return sort === 'length' ? `${label}′` : label
  },
}
