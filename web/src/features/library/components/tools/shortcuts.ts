import { isTextField } from '@/lib/focus'
import { isSingleKey, keyName } from '@/lib/keys'
import { preferences } from '@/lib/preferences'
import { available, commands } from '../../core/commands'
import type { Tools } from './tools'

/** The second key of "g h" must follow within so many ms. */
const SECOND_KEY_WITHIN = 2_000

/** Runs commands for their keys until the signal is aborted. */
export function listenForShortcuts(tools: Tools, signal: AbortSignal): void {
  const allKeys = commands.flatMap((command) => command.keys ?? [])
  let first: { key: string; at: number } | undefined

  function onKey(event: KeyboardEvent) {
    const key = keyName(event)
    const before = first && event.timeStamp - first.at < SECOND_KEY_WITHIN ? first.key : undefined
    first = undefined
    if (event.defaultPrevented || event.repeat || !isShortcut(key, event.target)) return
    const pressed = before === undefined ? key : `${before} ${key}`
    if (allKeys.some((keys) => keys.startsWith(`${pressed} `))) first = { key, at: event.timeStamp }
    if (!allKeys.includes(pressed)) return
    const command = available(tools.situation()).find(({ keys }) => keys?.includes(pressed))
    if (command === undefined) return
    event.preventDefault()
    command.run()
  }
  document.addEventListener('keydown', onKey, { signal })
}

/** Reports whether a key is meant as a shortcut, and not for the element that has the focus. */
function isShortcut(key: string, focused: unknown): boolean {
  if (document.querySelector('dialog[open], [role=menu]')) return false
  if (isTextField(focused)) return key === 'Control+k'
  if (key === 'Enter' || key === 'Space')
    return focused instanceof Element && focused.hasAttribute('data-card')
  return !isSingleKey(key) || preferences.get().singleKeys === 'on'
}
