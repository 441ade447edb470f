import './styles/tokens.css'
import './styles/base.css'
import './styles/scripts.css'
import './styles/tv.css'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { applyPreferences } from '@/lib/preferences'
import { keepChoice } from '@/lib/profiles'
import { startFocusKeeper } from './focus-keeper'
import { leadToLogin } from './lead-to-login'
import { makeQueryClient } from './query-client'
import { startRemoteControl } from './remote-control'
import { makeRouter } from './router'
import { keepStoredCopy } from './stored-copy'
import { followViewer } from './viewer-change'

// AbortSignal.any is the newest function that the app needs: a browser that has it lacks nothing.
if ('any' in AbortSignal) void start()
else
  void import('./older-browsers').then(({ addMissing }) => {
    addMissing()
    return start()
  })

async function start() {
  applyPreferences()
  const client = makeQueryClient()
  await keepStoredCopy(client)
  followViewer(client)
  keepChoice()
  const router = makeRouter()
  leadToLogin(router, client)
  startFocusKeeper(() => router.history.location.state.__TSR_key ?? '')
  startRemoteControl(() => router.history.back())

  createRoot(document.getElementById('root') ?? document.body).render(
    <StrictMode>
      <QueryClientProvider client={client}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </StrictMode>,
  )
}
