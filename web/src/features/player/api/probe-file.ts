import { noTelegram } from '@/lib/api-error'
import { probe } from '@/lib/http'
import type { Playback } from '../core/playback'
import { isCutOff, missingByte, type Supply, uncachedByte } from '../core/supply'

/** In ms: the time for a byte from a server that has not even said what it has of the file. */
const SILENT_WITHIN = 12_000

/** Throws why the server cannot send a file. A byte from its cache would prove too little. */
export async function probeFile(
  path: string,
  size: number,
  supply: Supply | undefined,
  state: Playback,
  signal: AbortSignal,
): Promise<void> {
  if (isCutOff(supply)) throw noTelegram()
  const known = supply ?? { size, ranges: [] }
  // Nobody knows which bytes an element has lacked when it refuses a file.
  const byte = state.unreadable ? uncachedByte(known, Math.random()) : missingByte(known, state)
  await probe(path, signal, byte, supply ? undefined : SILENT_WITHIN)
}
