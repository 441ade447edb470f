import { queryOptions } from '@tanstack/react-query'
import type { Schemas } from './api.gen'
import { call } from './http'
import { translatedName } from './language-name'
import { currentLanguage, isEnglish } from './language/current'

/** The viewer's languages for sound and subtitles, and all that can be chosen. */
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
