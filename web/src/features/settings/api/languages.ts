import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { translatedName } from '@/lib/language-name'
import { currentLanguage, isEnglish } from '@/lib/language/current'

export const languagesQuery = queryOptions({
  queryKey: ['settings', 'languages'],
  queryFn: ({ signal }) => call('GET /api/languages', { signal }).then(withTranslatedNames),
  gcTime: 0,
})

function withTranslatedNames(answer: Schemas['Languages']): Schemas['Languages'] {
  if (isEnglish()) return answer
  const offered = answer.offered
    .map(({ code, name }) => ({ code, name: translatedName(code, name) }))
    .sort((a, b) => a.name.localeCompare(b.name, currentLanguage().tag))
  return { ...answer, offered }
}

/** Returns a function that shows a change at once and stores it. Changes are sent in their order. */
export function useChangeLanguages(): (change: Partial<Schemas['SetLanguages']>) => void {
  const client = useQueryClient()
  const { queryKey } = languagesQuery
  const { mutate } = useMutation({
    scope: { id: 'languages' },
    mutationFn: ({ audio, subtitles, subtitle_mode, default_subtitles }: Schemas['SetLanguages']) =>
      call('PUT /api/languages', { body: { audio, subtitles, subtitle_mode, default_subtitles } }),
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
