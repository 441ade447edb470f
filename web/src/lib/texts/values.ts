/** What a command acts on: the name of one item, or the number of several. Each has its own sentence. */
export type What = string | number

/** Marks a value that people type, for `WithCode`. As a value, no translation can change it. */
export const typed = (text: string) => `\`${text}\``

/** A text about a day, for `sayDay`. Other languages word "today" differently from a date. */
export interface DayTexts {
  today: string
  yesterday?: string
  on: (date: string) => string
}
