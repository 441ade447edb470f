import type { QueryClient } from '@tanstack/react-query'

/** All that the library shows starts with this key. */
export const libraryKey = ['library'] as const

/** Reads again whatever of the library is on screen; the rest is read when it is shown next. */
export function refreshLibrary(client: QueryClient) {
  return client.invalidateQueries({ queryKey: libraryKey })
}
