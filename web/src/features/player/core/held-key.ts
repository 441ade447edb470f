/** A key that seeks and is held down. The film follows when it is released. */
export interface HeldKey {
  /** The second that it has reached. */
  aim: number
  steps: number
  /** The time of the last step in ms. */
  at: number
}

/** In seconds: each size is used for some steps, and the last one for all further steps. */
const SIZES = [10, 30, 60, 120, 300]
const STEPS_EACH = 5
/** In ms. Keyboards and remote controls repeat a key at very different rates. */
const STEP_EVERY = 250
/** A short film has at least so many steps, unless they would be below the smallest size. */
const FEWEST_STEPS = 20

/** Returns a held key after it has repeated at a time in ms. */
export function repeated(key: HeldKey, direction: number, at: number, duration: number): HeldKey {
  if (at - key.at < STEP_EVERY) return key
  const sizes = SIZES.filter((size, i) => i === 0 || size <= duration / FEWEST_STEPS)
  const size = sizes[Math.min(Math.floor(key.steps / STEPS_EACH), sizes.length - 1)] ?? 0
  const aim = Math.max(0, Math.min(key.aim + direction * size, duration))
  return { aim, steps: key.steps + 1, at }
}
