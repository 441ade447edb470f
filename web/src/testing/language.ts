import { onTestFinished } from 'vitest'
import { ENGLISH, setLanguage, type Translations } from '@/lib/language/current'

/** Sets a language until the test ends. Texts that modules have translated while loading stay English. */
export function speak(tag: string, texts: Translations = {}): void {
  setLanguage({ tag, name: tag, direction: tag === 'ar' ? 'rtl' : 'ltr' }, texts)
  onTestFinished(() => setLanguage(ENGLISH))
}
