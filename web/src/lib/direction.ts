/** Reports whether the page is written from right to left. */
export const isMirrored = () => document.dir === 'rtl'

const opposite: Partial<Record<string, string>> = {
  ArrowLeft: 'ArrowRight',
  ArrowRight: 'ArrowLeft',
}

/** Returns the key that does the same in a page that is written from left to right. */
export const arrowOf = (key: string) => (isMirrored() ? (opposite[key] ?? key) : key)
