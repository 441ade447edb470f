import type { QueryClient } from '@tanstack/react-query'
import type { AnyRouter } from '@tanstack/react-router'
import { paths } from '@/config/paths'
import { meQuery } from '@/features/auth/api/me'
import { languageAt } from '@/lib/language/choice'
import { prefer, preferences, readTab, writeTab } from '@/lib/preferences'
import { choosing } from '@/lib/profiles'
import { send } from '@/lib/request'
import { isBusy } from '@/lib/running'

const ANSWER_WITHIN = 5_000

/**
 * Remembers the viewer's language in the browser, and loads the page again when it needs another one
 * than at its start. If that would interrupt something, it waits for a later screen. The returned
 * function stops it.
 */
export function followLanguage(atStart: string, client: QueryClient, router: AnyRouter) {
  // If the last reload has not brought its language, the browser cannot remember it.
  const tried = [atStart, readTab('language')]
  writeTab('language', null)

  function needed(): string | undefined {
    const { pathname } = router.state.location
    const { tag } = languageAt(pathname)
    return tried.includes(tag) || !mayReload(pathname) ? undefined : tag
  }

  async function reloadIfNeeded() {
    if (needed() === undefined || !(await isServed())) return
    const tag = needed()
    if (tag === undefined || isBusy()) return
    writeTab('language', tag)
    // Without storage, the next page would know neither of this reload nor who is watching.
    if (readTab('language') !== tag) return
    tried.push(tag)
    // The person may have added a first profile meanwhile.
    if (choosing.get() === 'no-profiles') choosing.set('chosen')
    location.reload()
  }

  const check = () => void reloadIfNeeded()
  const stops = [
    rememberLanguage(client),
    preferences.subscribe(check),
    choosing.subscribe(check),
    router.subscribe('onResolved', check),
  ]
  return () => stops.forEach((stop) => stop())
}

/** Only a new answer counts: the cached one may be older than a choice in another tab. */
function rememberLanguage(client: QueryClient) {
  return client.getQueryCache().subscribe((event) => {
    if (event.type !== 'updated' || event.action.type !== 'success') return
    const me = client.getQueryData(meQuery.queryKey)
    // A server whose database is away names no language.
    if (me?.language === undefined || event.query.state.data !== me) return
    const language = me.language === '' ? undefined : me.language
    if (language !== preferences.get().language) prefer({ language })
  })
}

function mayReload(path: string): boolean {
  // These pages have taken their key out of the address.
  if (path === paths.link || path === paths.setup) return false
  return path === paths.login || ['chosen', 'no-profiles'].includes(choosing.get())
}

/** Without the page's own node, a reload would end at the browser's error page. */
function isServed(): Promise<boolean> {
  return send('GET /health', { home: true, within: ANSWER_WITHIN }).then(
    () => true,
    () => false,
  )
}
