import { useQuery, type UseQueryResult } from '@tanstack/react-query'
import { Navigate, Outlet, useMatchRoute } from '@tanstack/react-router'
import { lazy, Suspense, useEffect, useSyncExternalStore } from 'react'
import { ErrorNotice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { hasPageKey, usePageReports } from '@/features/auth/api/lock'
import { meQuery } from '@/features/auth/api/me'
import { AccessEnded } from '@/features/auth/components/access-ended'
import { LibrarySkeleton } from '@/features/library/components/lists/library-skeleton'
import { ApiError, isForbidden, isSignedOut } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { preferences, useTvLayout } from '@/lib/preferences'
import { choosing, profilesQuery, useProfiles } from '@/lib/profiles'
import { useStore } from '@/lib/store'
import { appTexts } from '@/lib/texts/common'
import { useDelayed } from '@/lib/use-delayed'
import { isWatchOnly, shownViewer, viewerOf, WatchOnly } from '@/lib/viewer'
import { useLive } from './live'
import styles from './member.module.css'
import { OwnHistory } from './own-history'
import {
  away,
  loadChooser,
  loadPinOffer,
  loadSettingsScreens,
  loadWatchScreen,
} from './screens/load'
import { ShellFrame } from './shell'
import { useFreshPage } from './use-fresh-page'
import { viewOf } from './viewer-change'

/** By then the library has what it asked for. */
const AT_LEISURE = 1_000

const WhoIsWatching = lazy(async () => ({
  default: (await loadChooser().catch(away)).WhoIsWatching,
}))

// The library must stay open if this part does not come.
const PinOffer = lazy(async () => ({
  default: (await loadPinOffer().catch(() => undefined))?.PinOffer ?? (() => <></>),
}))

const ownerOfBrowser = () => preferences.get().owner

/** The screens of somebody who is logged in. A session that has ended leads to the login by itself. */
export function Member() {
  const me = useQuery(meQuery)
  // A viewer's screens are removed at once: they would read their data again for the next viewer.
  useStore(shownViewer)
  if (me.error instanceof ApiError && me.error.code === 'setup_needed')
    return <Navigate to={paths.setup} replace />
  if (me.error instanceof ApiError && isForbidden(me.error))
    return <AccessEnded reason={me.error.detail} />
  return me.data ? <Viewer key={viewOf(me.data)} me={me.data} /> : <Unanswered query={me} />
}

/** The screens of a viewer. Before them, a person with profiles is asked who is watching. */
function Viewer({ me }: { me: Schemas['User'] }) {
  const why = useStore(choosing)
  const profiles = useQuery(profilesQuery)
  const starting = why === 'opened' || why === 'logged-in'
  const isOwner = useSyncExternalStore(preferences.subscribe, ownerOfBrowser) === viewerOf(me)
  const locked = me.locked === true && !hasPageKey()
  const own = why === 'opened' && isOwner
  const none = profiles.data?.length === 0
  // A first profile that is added later, or another setting, must not interrupt anybody.
  const settled = starting && !locked && (own || (none && !profiles.isFetching))
  useEffect(() => {
    if (settled) choosing.set(own ? 'chosen' : 'no-profiles')
  }, [settled, own])
  const asks = locked || (starting ? !own && !none : why === 'switching' || why === 'logging-out')
  usePageReports(!isOwner, why === 'logged-out' || (asks && !profiles.data) ? undefined : !asks)

  if (why === 'logged-out') return null
  if (asks)
    return profiles.data ? (
      <Suspense>
        <WhoIsWatching me={me} profiles={profiles.data} />
      </Suspense>
    ) : (
      <Unanswered query={profiles} />
    )
  return (
    <WatchOnly value={isWatchOnly(me)}>
      <Live viewer={viewerOf(me)} />
      {me.has_pin === false && !isWatchOnly(me) && <AskForPin />}
    </WatchOnly>
  )
}

/** Asks a parent for a PIN, but neither during a film nor where there is only a remote control. */
function AskForPin() {
  const child = useProfiles().find((profile) => profile.child)
  const { askedForPin, layout } = useStore(preferences)
  const watching = useMatchRoute()({ to: paths.watch })
  if (child === undefined || child.id === askedForPin || watching || layout === 'tv') return null
  return (
    <Suspense>
      <PinOffer child={child.id} />
    </Suspense>
  )
}

function Unanswered({ query }: { query: UseQueryResult }) {
  const slow = useDelayed(query.isPending, 150)
  if (!query.isError) return slow && <Waiting />
  return isSignedOut(query.error) ? null : (
    <main>
      <ErrorNotice heading="h1" error={query.error} onRetry={() => void query.refetch()} />
    </main>
  )
}

/** What will be there once it is known who asks. */
function Waiting() {
  const watching = useMatchRoute()({ to: paths.watch })
  const tv = useTvLayout()
  if (watching || tv) return <main data-cinema />
  return (
    <ShellFrame>
      <main className={styles.waiting} aria-busy>
        <LibrarySkeleton />
      </main>
    </ShellFrame>
  )
}

function Live({ viewer }: { viewer: string }) {
  const { connected, refused } = useLive()
  useFreshPage()
  // A player has its own words, and plays on from what it has.
  const watching = useMatchRoute()({ to: paths.watch })
  const lost = useDelayed(!connected && !watching, 3_000)
  useEffect(() => {
    // The player, the library and its settings must open even if the page's node is gone by then.
    const load = () => void Promise.allSettled([loadWatchScreen(), loadSettingsScreens()])
    const timer = setTimeout(load, AT_LEISURE)
    return () => clearTimeout(timer)
  }, [])
  return (
    <>
      <OwnHistory viewer={viewer}>
        <Outlet />
      </OwnHistory>
      {lost && (
        <p role="status" className={styles.lost}>
          {whyLost(refused)}
        </p>
      )}
    </>
  )
}

/** Says why no news arrive. Only the node knows why it has no leader, for example that a machine needs an upgrade. */
function whyLost(refused: unknown): string {
  if (!(refused instanceof ApiError)) return appTexts.reconnecting
  if (refused.status === 429) return appTexts.manyTabs
  return refused.code === 'no_leader' ? refused.detail : appTexts.reconnecting
}
