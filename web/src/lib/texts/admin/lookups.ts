export const lookupSetupTexts = {
  setUp: 'Set up look-ups',
  setUpText:
    'This server asks TMDB and TVmaze for posters and descriptions. It sends the title and the year of a film or series, only if its owner has allowed that.',
  enabled: 'Look-ups',
  switched: { off: 'Off', on: 'On' },
  offHint: 'Switching off deletes what was fetched.',
  key: 'API key or read access token of TMDB',
  keyStored: 'A key is stored',
  keyHint: 'Films need a key. It is free for private use.',
  getKey: 'Get a key',
  removeKey: 'Remove the key',
  language: 'Language of the texts, such as en or pt-BR',
  country: 'Country of the age ratings, such as US or DE',
  save: 'Save',
  cancel: 'Cancel',
}
