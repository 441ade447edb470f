import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { call } from '@/lib/http'
import { choosing } from '@/lib/profiles'
import { onLoginLocked } from '@/lib/session'
import { meQuery } from './me'

const REPORT_EVERY = 60_000

/** The server locks a login after this time without an open page. */
const LOCK_AFTER = 5 * 60_000

/** Opens the login again if the server has missed this page's reports. Only an open page has it. */
let pageKey: string | undefined

/** Reports whether a lock of the login may be due to reports that were lost. */
export const hasPageKey = () => pageKey !== undefined

/**
 * Tells the server whether the login locks by itself, and keeps it open while this page is `open`.
 * If it is locked, the page asks who is watching.
 */
export function usePageReports(autoLock: boolean, open: boolean | undefined): void {
  const client = useQueryClient()
  useEffect(() => {
    if (open === undefined) return
    const left = new AbortController()
    let triedAt = Date.now()
    let running: Promise<boolean> | undefined

    async function send(): Promise<boolean> {
      // A page that has slept for so long was not open.
      if (Date.now() - triedAt > LOCK_AFTER) pageKey = undefined
      triedAt = Date.now()
      const { locked, page_key } = await call('PUT /api/auth/lock', {
        body: { auto_lock: autoLock, open, page_key: pageKey },
        signal: left.signal,
        within: REPORT_EVERY / 2,
        keepalive: true,
      })
      left.signal.throwIfAborted()
      pageKey = page_key
      if (locked !== (client.getQueryData(meQuery.queryKey)?.locked === true))
        client.setQueryData(meQuery.queryKey, (me) => me && { ...me, locked })
      if (locked && open) choosing.set('opened')
      return !locked
    }

    // A server that does not answer has locked nothing.
    const report = () =>
      (running ??= send()
        .catch(() => false)
        .finally(() => (running = undefined)))
    const again = () => void report()
    again()
    const timer = setInterval(again, REPORT_EVERY)
    window.addEventListener('pagehide', again, { signal: left.signal })
    onLoginLocked(report)
    return () => {
      left.abort()
      clearInterval(timer)
      onLoginLocked(undefined)
      pageKey = undefined
    }
  }, [client, autoLock, open])
}
