import { isRightToLeft } from './current'

/** Unicode's blocks for right-to-left scripts, and the controls that begin such a text. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\u200f\u202b\u202e\u2067\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

/** Keeps a name or a title from changing the order of the words around it. */
export function isolate(text: string): string {
  if (text === '' || !(isRightToLeft() || RIGHT_TO_LEFT.test(text))) return text
  return lacksIsolates() ? embed(text) : `\u2068${balanced(text)}\u2069`
}

/** The older layout engine of these versions draws Latin words backwards beside an isolate, for example on cards. */
const lacksIsolates = () =>
  typeof navigator === 'object' && /Chrome\/[78]\d\./.test(navigator.userAgent)

/** Imitates an isolate by an embedding, and a mark of the page's direction after it. */
function embed(text: string): string {
  const start = RIGHT_TO_LEFT.test(text) ? '\u202b' : '\u202a'
  return `${start}${text.replace(/[\u2066-\u2069]/g, '')}\u202c${isRightToLeft() ? '\u200f' : '\u200e'}`
}

/** Removes the marks that end no isolate of this text, and ends those that it leaves open. */
function balanced(text: string): string {
  let open = 0
  const kept = text.replace(/[\u2066-\u2069]/g, (mark) => {
    if (mark === '\u2069' && open === 0) return ''
    open += mark === '\u2069' ? -1 : 1
    return mark
  })
  return kept + '\u2069'.repeat(open)
}

/** Returns a text for use outside the page, such as the name of a file. */
export const withoutMarks = (text: string) => text.replace(/\p{Bidi_Control}/gu, '')
