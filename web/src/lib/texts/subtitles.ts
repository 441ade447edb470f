import { t } from '../language/translate'

/** Texts of the dialog that chooses tracks before a film plays. */
export const choiceTexts = {
  keptForSeries: t('Your choice applies to the whole series, on all your devices.'),
  keptForFilm: t('Your choice applies to this film, on all your devices.'),
  noSubtitles: t('This film has no subtitles.'),
}

/** Texts about the subtitles that the player shows. */
export const shownTexts = {
  unreadable: t('This subtitle file has no readable text. Choose other subtitles.'),
  corrected: t('The times were corrected to fit the film.'),
  uncorrected: t('These are the original times of the file.'),
  useOriginal: t('Use the original times'),
  useCorrected: t('Use the corrected times'),
  // Translators: {delay} is like +2.00 s.
  otherDelay: (delay: string) =>
    t('In another episode, these subtitles had a delay of {delay}.', { delay }),
  // Translators: a button that applies this delay.
  use: t('Use it here'),
  useDelay: (delay: string) => t('Use the delay {delay}', { delay }),
}

export const addingTexts = {
  drop: t('Drop subtitles to add them to this film'),
  adding: t('Adding subtitles…'),
  notAllowed: t('You may only watch this film, so you cannot add subtitles to it.'),
  wrongKind: (name: string) =>
    t('“{name}” is not a subtitle file. Choose an SRT, VTT, ASS, SSA or SUB file.', { name }),
  failed: (name: string) => t('“{name}” was not added.', { name }),
  whichLanguage: t('Which language are these subtitles in?'),
  language: t('Language'),
  add: t('Add'),
}
