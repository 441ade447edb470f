import { nodes } from '@/lib/nodes'
import { prefer, preferences } from '@/lib/preferences'

// Rates are in bits a second, from a node to this device.

/** In ms. */
const REMEMBERED_FOR = 6 * 3_600_000

/** Returns the rate of this line if it was too slow for a film in the last hours, and otherwise Infinity. */
export function rememberedRate(): number {
  const { rate = Infinity, node, at = 0 } = preferences.get().slowLine ?? {}
  return node === nodes.here && Math.abs(Date.now() - at) < REMEMBERED_FOR ? rate : Infinity
}

export function rememberRate(rate: number): void {
  prefer({ slowLine: rate < Infinity ? { rate, node: nodes.here, at: Date.now() } : undefined })
}
