import { Store } from '@/lib/store'

/** The player asks "Still watching?" after so many episodes without a key. */
const MOST_UNATTENDED = 3

let begun = 0

/** True: so many episodes have begun since the last key that no further one starts by itself. */
export const unattended = new Store(false)

export function countEpisode(): void {
  unattended.set(++begun >= MOST_UNATTENDED)
}

/** Notes that a person has pressed something. */
export function attend(): void {
  begun = 0
  unattended.set(false)
}

for (const type of ['keydown', 'pointerdown', 'click'])
  document.addEventListener(type, attend, true)
