import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import { ApiError } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { accountTexts } from '@/lib/texts/settings'

// The browser keeps these only while they are shown.

export const sessionsQuery = queryOptions({
  queryKey: ['settings', 'sessions'],
  queryFn: ({ signal }) => call('GET /api/auth/sessions', { signal }),
  gcTime: 0,
})

export const appPasswordsQuery = queryOptions({
  queryKey: ['settings', 'app-passwords'],
  queryFn: ({ signal }) => call('GET /api/auth/app-passwords', { signal }),
  gcTime: 0,
})

export const storageQuery = queryOptions({
  queryKey: ['settings', 'storage'],
  queryFn: ({ signal }) => call('GET /api/files/storage', { signal }),
  gcTime: 0,
})

/** Creates an app password. An older leader ignores the profile, so that password is deleted again. */
export function useAddAppPassword() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: async (body: Schemas['AddAppPassword']) => {
      const added = await call('POST /api/auth/app-passwords', { body })
      if (!body.profile_id || added.profile_id === body.profile_id) return added
      await call('DELETE /api/auth/app-passwords/{id}', { path: { id: added.id } })
      throw new ApiError(400, 'invalid', accountTexts.noProfile)
    },
    onSettled: () => client.invalidateQueries(appPasswordsQuery),
    gcTime: 0,
  })
}

/** Returns a function that makes a change and reads the settings again, or says why it has failed. */
export function useChange(): (change: () => Promise<unknown>) => void {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (change: () => Promise<unknown>) => change(),
    onSettled: () => client.invalidateQueries({ queryKey: ['settings'] }),
    onError: toastError,
  }).mutate
}
