import { languageAt } from '@/lib/language/choice'
import { loadLanguage } from '@/lib/language/load'
import { applyPreferences } from '@/lib/preferences'

// The app's modules translate their texts while they load, so they are imported after the language.

applyPreferences()
const language = languageAt(location.pathname)

// AbortSignal.any is the newest function that the app needs: a browser that has it lacks nothing.
const functions =
  'any' in AbortSignal
    ? Promise.resolve()
    : import('./older-browsers').then(({ addMissing }) => addMissing())

void Promise.all([loadLanguage(language), functions]).then(async () => {
  const { start } = await import('./main')
  await start(language.tag)
})
