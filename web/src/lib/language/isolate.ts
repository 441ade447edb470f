import { isRightToLeft } from './current'

/** Unicode's blocks for right-to-left scripts, and the controls that begin such a text. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\u200f\u202b\u202e\u2067\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

/** Keeps a name or a title from changing the order of the words around it. */
export function isolate(text: string): string {
  return text !== '' && (isRightToLeft() || RIGHT_TO_LEFT.test(text)) ? `\u2068${text}\u2069` : text
}
