import { t, tIn } from '../language/translate'

/** Texts of the setting for the app's own language. */
export const appLanguageTexts = {
  title: t('App language'),
  hint: t('For this profile, on all devices.'),
  automatic: tIn('language', 'Automatic'),
  later: t('The language changes on the next screen, once nothing is playing or uploading.'),
}
