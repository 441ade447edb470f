import './styles/tokens.css'
import './styles/base.css'
import './styles/scripts.css'
import './styles/tv.css'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { keepChoice } from '@/lib/profiles'
import { startFocusKeeper } from './focus-keeper'
import { followLanguage } from './language-change'
import { leadToLogin } from './lead-to-login'
import { makeQueryClient } from './query-client'
import { startRemoteControl } from './remote-control'
import { makeRouter } from './router'
import { keepStoredCopy } from './stored-copy'
import { followViewer } from './viewer-change'

/** Starts the app. `language` is the one that the entry has tried to load. */
export async function start(language: string) {
  const client = makeQueryClient()
  await keepStoredCopy(client)
  followViewer(client)
  keepChoice()
  const router = makeRouter()
  leadToLogin(router, client)
  followLanguage(language, client, router)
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
