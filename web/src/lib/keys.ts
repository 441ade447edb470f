type Press = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey'>

/** Returns the key of a press. A letter of another script counts as the Latin letter on the same key, so shortcuts work on all keyboards. */
export function latinKey({ key, code }: Pick<Press, 'key' | 'code'>): string {
  if (!/^Key[A-Z]$/.test(code) || !/^(?!\p{Script=Latin})[\p{L}\p{M}]/u.test(key)) return key
  return key === key.toLowerCase() ? code.slice(3).toLowerCase() : code.slice(3)
}

/** Names a press as shortcuts are written: "m", "F2", "Control+k". ⌘ counts as Control. */
export function keyName({ key, code, ctrlKey, metaKey, altKey }: Press): string {
  const name = key === ' ' ? 'Space' : latinKey({ key, code })
  if (altKey) return `Alt+${name}`
  return ctrlKey || metaKey ? `Control+${name.toLowerCase()}` : name
}

/** Reports whether a shortcut consists of characters alone, as "f" and "g h" do. */
export function isSingleKey(shortcut: string): boolean {
  return /^.( .)?$/.test(shortcut)
}

/** Returns a shortcut as it is printed on keys: "g h" → ["G", "H"], "Control+k" → ["Ctrl K"]. */
export function keyCaps(shortcut: string): string[] {
  const short: Partial<Record<string, string>> = { Control: 'Ctrl', Delete: 'Del', Escape: 'Esc' }
  return shortcut.split(' ').map((press) =>
    press
      .split(/\+(?=.)/)
      .map((key) => short[key] ?? (key.length === 1 ? key.toUpperCase() : key))
      .join(' '),
  )
}
