import { plural, t, tIn } from '../language/translate'

// Translators: TMDB's terms prescribe this notice, so keep its exact meaning.
const tmdbNotice = t(
  'This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise approved by TMDB.',
)

export const providerTexts: Record<string, { name: string; notice: string } | undefined> = {
  tmdb: { name: 'TMDB', notice: tmdbNotice },
  tvmaze: { name: 'TVmaze', notice: t('Licence: CC BY-SA.') },
}

export const lookupTexts = {
  title: t('Posters and descriptions'),
  off: t(
    'Look-ups are off: no title is sent to TMDB or TVmaze. Artwork and NFO files beside your films are always used.',
  ),
  askAdmin: t('An administrator can switch look-ups on.'),
  nothing: t('Look-ups are on, but none of your titles is sent until you choose folders.'),
  chosen: (folders: number, releases: boolean) => {
    if (folders === 0) return t('Titles are looked up for all release names.')
    return releases
      ? plural(
          folders,
          'Titles are looked up in {count} folder and for all release names.',
          'Titles are looked up in {count} folders and for all release names.',
        )
      : plural(
          folders,
          'Titles are looked up in {count} folder.',
          'Titles are looked up in {count} folders.',
        )
  },
  onlySeries: t('Without a key for TMDB, only series are looked up, at TVmaze.'),
  tmdbNotice,
  tmdbLogo: 'TMDB',
  save: t('Save'),

  choose: t('Choose folders'),
  chooseText: t(
    'The titles of all films and series in and below these folders are sent to TMDB or TVmaze. Leave out folders with your own videos.',
  ),
  answers: { no: t('No'), yes: t('Yes') },
  // Translators: a release name is a file name such as Title.2019.1080p.BluRay.mkv.
  releases: t('Release names in all folders'),
  releasesHint: t('Names with S01E01, BluRay or a provider’s id'),
  findFolder: t('Find a folder'),
  noFolder: t('No folder found.'),
  moreFolders: t('There are more folders. Type a name to find one.'),
}

export const matchTexts = {
  // Translators: a match is the entry at TMDB or TVmaze from which a film gets its poster.
  change: t('Change match'),
  title: (title: string) => t('Change the match of “{title}”', { title }),
  query: t('Title, IMDb id, or the address of a page at TMDB or TVmaze'),
  search: tIn('verb', 'Search'),
  notSent: t('Press Search to send this title to the provider.'),
  nothing: t('Nothing found. Try the original title, or paste the address of its page.'),
  choose: t('Choose'),
  chooseOne: (name: string) => t('Choose {name}', { name }),
  current: t('Current match'),
  automatic: t('Match automatically'),
  none: t('Do not look up'),
  saved: t('Saved. The poster and the description follow in a moment.'),
  savedNone: t('Saved. This is no longer looked up.'),
}
