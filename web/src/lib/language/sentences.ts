import { tIn } from './translate'

// Translators: the sign that ends a sentence.
const fullStop = () => tIn('full stop', '.')

/** Ends a heading with the full stop of the language, so that another sentence can follow. */
export const asSentence = (heading: string) => heading + fullStop()

/** Returns a text without its last full stop. */
export const asHeading = (text: string) => text.replace(/\p{Sentence_Terminal}$/u, '')

/** Returns the first of several sentences. A dot ends one only before a space. */
export const firstSentence = (text: string) =>
  /^.*?(\.(?= )|(?![.!?])\p{Sentence_Terminal})/u.exec(text)?.[0] ?? text
