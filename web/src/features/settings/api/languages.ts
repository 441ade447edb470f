import { useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { languagesQuery } from '@/lib/languages'

/** Returns a function that shows a change at once and stores it. Changes are sent in their order. */
export function useChangeLanguages(): (change: Partial<Schemas['SetLanguages']>) => void {
  const client = useQueryClient()
  const { queryKey } = languagesQuery
  const { mutate } = useMutation({
    scope: { id: 'languages' },
    mutationFn: (all: Schemas['Languages']) => {
      const body = { ...all, offered: undefined }
      return call('PUT /api/languages', { body })
    },
    onError: (error) => {
      toastError(error)
      void client.invalidateQueries({ queryKey })
    },
  })
  return (change) => {
    void client.cancelQueries({ queryKey })
    const changed = client.setQueryData(queryKey, (before) => before && { ...before, ...change })
    if (changed) mutate(changed)
  }
}
