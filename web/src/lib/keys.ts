type Press = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey'>

/** Names a press as shortcuts are written: "m", "F2", "Control+k". ⌘ counts as Control. */
export function keyName({ key, ctrlKey, metaKey, altKey }: Press): string {
  const name = key === ' ' ? 'Space' : key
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
