import { useQuery } from '@tanstack/react-query'
import { Navigate, Outlet, useMatchRoute } from '@tanstack/react-router'
import { useEffect } from 'react'
import { ErrorNotice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { meQuery } from '@/features/auth/api/me'
import { LibrarySkeleton } from '@/features/library/components/lists/library-skeleton'
import { ApiError, isSignedOut } from '@/lib/api-error'
import { appTexts } from '@/lib/texts/common'
import { useDelayed } from '@/lib/use-delayed'
import { useLive } from './live'
import styles from './member.module.css'
import { loadLibraryScreens, loadWatchScreen } from './screens/load'
import { ShellFrame } from './shell'
import { useFreshPage } from './use-fresh-page'

/** By then the library has what it asked for. */
const AT_LEISURE = 1_000

/** The screens of somebody who is logged in. A session that has ended leads to the login by itself. */
export function Member() {
  const me = useQuery(meQuery)
  const slow = useDelayed(me.isPending, 150)
  if (me.error instanceof ApiError && me.error.code === 'setup_needed')
    return <Navigate to={paths.setup} replace />
  if (me.data) return <Live />
  if (me.isError)
    return isSignedOut(me.error) ? null : (
      <main>
        <ErrorNotice heading="h1" error={me.error} onRetry={() => void me.refetch()} />
      </main>
    )
  return slow && <Waiting />
}

/** What will be there once it is known who asks. */
function Waiting() {
  const watching = useMatchRoute()({ to: paths.watch })
  if (watching) return <main data-cinema />
  return (
    <ShellFrame>
      <main className={styles.waiting} aria-busy>
        <LibrarySkeleton />
      </main>
    </ShellFrame>
  )
}

function Live() {
  const { connected, refused } = useLive()
  useFreshPage()
  // A player has its own words, and plays on from what it has.
  const watching = useMatchRoute()({ to: paths.watch })
  const lost = useDelayed(!connected && !watching, 3_000)
  useEffect(() => {
    // The player and the library must open even if the page's node is gone by then.
    const load = () => void Promise.allSettled([loadWatchScreen(), loadLibraryScreens()])
    const timer = setTimeout(load, AT_LEISURE)
    return () => clearTimeout(timer)
  }, [])
  return (
    <>
      <Outlet />
      {lost && (
        <p role="status" className={styles.lost}>
          {refused instanceof ApiError && refused.status === 429
            ? appTexts.manyTabs
            : appTexts.reconnecting}
        </p>
      )}
    </>
  )
}
