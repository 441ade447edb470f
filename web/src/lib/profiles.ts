import { queryOptions, useQuery } from '@tanstack/react-query'
import type { Schemas } from './api.gen'
import { call } from './http'
import { readTab, writeTab } from './preferences'
import { Store } from './store'

export type Profile = Schemas['Profile']

/** The person's profiles. */
export const profilesQuery = queryOptions({
  queryKey: ['profiles'],
  queryFn: ({ signal }) => call('GET /api/profiles', { signal }),
  staleTime: 60_000,
})

/** The person's profiles, as they were read last. */
export function useProfiles(): Profile[] {
  return useQuery({ ...profilesQuery, enabled: false }).data ?? []
}

/** Says why this tab has to ask "Who is watching?", or why it need not. */
type Choosing =
  | 'opened'
  /** The person has just proved who they are, so they need no PIN. */
  | 'logged-in'
  | 'switching'
  /** Only the PIN is asked for. */
  | 'logging-out'
  /** The login has ended, and the login screen is loading. */
  | 'logged-out'
  | 'chosen'
  | 'no-profiles'

/** In ms: a tab that loads the app again within this time keeps its choice. */
const KEPT_FOR = 15 * 60_000

/** The stored choice counts once, because a duplicate of the tab gets a copy of it. */
function takeChoice(): Choosing {
  const left = Number(readTab('left') ?? 0)
  writeTab('left', 0)
  return Math.abs(Date.now() - left) < KEPT_FOR ? 'chosen' : 'opened'
}

export const choosing = new Store<Choosing>('opened')

/** Lets the choice of a profile outlast a reload of its tab. */
export function keepChoice(): void {
  choosing.set(takeChoice())
  const onHide = () => writeTab('left', choosing.get() === 'chosen' ? Date.now() : 0)
  // Back can show a page again that the browser has kept in memory.
  const onShow = ({ persisted }: PageTransitionEvent) => persisted && choosing.set(takeChoice())
  window.addEventListener('pagehide', onHide)
  window.addEventListener('pageshow', onShow)
}
