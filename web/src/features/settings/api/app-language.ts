import { useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { viewerOf } from '@/lib/viewer'

/** Stores the language of a viewer's apps; "" follows the device. The page then changes by itself. */
export function useSetAppLanguage(viewer: string) {
  const client = useQueryClient()
  return useMutation({
    scope: { id: 'app-language' },
    mutationFn: (language: string) => call('PUT /api/language', { body: { language } }),
    onSuccess: async (_, language) => {
      // An answer that is on its way would name the language before.
      await client.cancelQueries({ queryKey: ['me'] })
      client.setQueryData<Schemas['User']>(['me'], (me) =>
        me && viewerOf(me) === viewer ? { ...me, language } : undefined,
      )
    },
    onError: (error) => toastError(error),
  })
}
