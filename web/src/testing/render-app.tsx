import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, RouterProvider } from '@tanstack/react-router'
import { render } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { onTestFinished } from 'vitest'
import { leadToLogin } from '@/app/lead-to-login'
import { makeQueryClient } from '@/app/query-client'
import { makeRouter } from '@/app/router'
import { followViewer } from '@/app/viewer-change'
// The app loads these screens on demand. On a busy machine that would take longer than a test waits.
import '@/app/screens/library-screens'
import '@/app/screens/list-screens'
import '@/app/screens/login-screen'
import '@/app/screens/settings-screens'
import '@/app/screens/watch-screen'
import '@/features/auth/components/link-page'
import '@/features/auth/components/who-is-watching'
import '@/features/library/components/playlists/add-to-list-dialog'
import '@/features/settings/components/profiles'

/** The whole app at an address, without the pauses between tries. */
export function renderApp(address: string) {
  const client = makeQueryClient()
  client.setDefaultOptions({ queries: { networkMode: 'always', retry: false } })
  const router = makeRouter(createMemoryHistory({ initialEntries: [address] }))
  leadToLogin(router, client)
  onTestFinished(followViewer(client))
  const user = userEvent.setup()
  render(
    <QueryClientProvider client={client}>
      <RouterProvider router={router} />
    </QueryClientProvider>,
  )
  return { user, client, router }
}
