import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import type { Target } from '../core/upload'
import { QUICK } from './requests'
import { hasStatus } from './retries'

/** What the server says about a file, or its reason for refusing it. */
export type Finding = Omit<Schemas['CheckedFile'], 'file_id'> | Error

/** Asks what the library has of files for one folder. Returns a finding for each. */
export async function check(targets: Target[], signal: AbortSignal): Promise<Finding[]> {
  const [first] = targets
  if (first === undefined) return []
  const files = targets.map(({ source, name, size, fingerprint, date, hash }) => ({
    source: source ?? name,
    size,
    fingerprint,
    modified: date,
    hash,
  }))
  try {
    const body = { folder_id: first.folder, files }
    const answer = await call('POST /api/uploads/check', { body, signal, within: QUICK })
    return answer.files
  } catch (error) {
    if (!hasStatus(error, 413, 422)) throw error
    if (targets.length === 1) return [error as Error]
    // One bad path must not stop the other files.
    const half = Math.ceil(targets.length / 2)
    const before = await check(targets.slice(0, half), signal)
    return [...before, ...(await check(targets.slice(half), signal))]
  }
}
