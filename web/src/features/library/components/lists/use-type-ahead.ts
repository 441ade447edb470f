import { type KeyboardEvent, useRef } from 'react'
import { preferences } from '@/lib/preferences'
import { fold } from '@/lib/words'

/** Letters that follow each other within so many ms are one name. */
const ONE_NAME = 1_000

/**
 * Jumps to the card whose name is typed. The name begins with a capital letter or a digit, because
 * small letters are shortcuts. The returned function reports whether it has used the key.
 */
export function useTypeAhead(
  find: (start: string) => Promise<number | undefined>,
  focus: (index: number) => void,
) {
  const typed = useRef({ text: '', at: -Infinity })
  return ({ key, timeStamp, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean => {
    const continues = timeStamp - typed.current.at < ONE_NAME
    const shortcut = /^[a-z]$/.test(key) && preferences.get().singleKeys === 'on'
    const starts = /^[\p{L}\p{N}]$/u.test(key) && !shortcut
    if (ctrlKey || metaKey || altKey || key.length !== 1 || !(continues || starts)) {
      if (key !== 'Shift') typed.current = { text: '', at: -Infinity }
      return false
    }
    const now = { text: (continues ? typed.current.text : '') + key, at: timeStamp }
    typed.current = now
    find(fold(now.text)).then(
      (index) => {
        if (index !== undefined && typed.current === now) focus(index)
      },
      () => undefined,
    )
    return true
  }
}
