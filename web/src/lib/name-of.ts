import type { Schemas } from './api.gen'
import { authTexts } from './texts/auth'

export type Named = Pick<Schemas['User'], 'first_name' | 'last_name' | 'username'>

/** What to call a person: the name, else the Telegram name. A person may have neither. */
export function knownName(user: Named): string | undefined {
  const name = [user.first_name, user.last_name].filter(Boolean).join(' ')
  return name === '' ? (user.username ?? undefined) : name
}

/** The same for a name that stands alone. A sentence needs its own wording for a missing name. */
export const nameOf = (user: Named) => knownName(user) ?? authTexts.nameless

/** One or two letters for a picture that we do not have. */
export function initialsOf(user: Named): string {
  const letters = nameOf(user)
    .split(/\s+/)
    .map((word) => Array.from(word)[0] ?? '')
  return letters.slice(0, 2).join('').toUpperCase()
}
