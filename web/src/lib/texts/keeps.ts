import { plural, t } from '../language/translate'

export const keepTexts = {
  // Translators: to store a copy on the family's own server, so that it plays without the internet.
  keep: t('Keep at home'),
  stop: t('Stop keeping'),
  stopNamed: (name: string) => t('Stop keeping {name}', { name }),
  showList: t('Show what is kept'),
  allSeasons: { keep: t('Keep all seasons at home'), stop: t('Stop keeping all seasons') },
  season: (number: number) => ({
    keep: t('Keep season {number} at home', { number }),
    stop: t('Stop keeping season {number}', { number }),
  }),
  started: (name: string, size: string) => t('Keeping “{name}” at home ({size}).', { name, size }),
  stopped: (name: string) => t('Stopped keeping “{name}”.', { name }),
  where: (name: string) => t('Where should “{name}” be kept?', { name }),
  inThisHouse: t('In this house'),
  inAllHouses: t('In all houses'),
  inHouse: (name: string) => t('In the house {name}', { name }),
  refused: (name: string) => t('“{name}” does not fit', { name }),

  // Translators: said of files that are on the family's own server.
  atHome: t('At home'),
  kept: t('Kept at home'),
  fetching: t('Being fetched'),
  // Translators: counts episodes.
  episodesAtHome: (n: number) => plural(n, '{count} at home', '{count} at home'),
  percent: (percent: number) => t('{percent} %', { percent }),
  stored: (done: string, size: string) => t('{done} of {size}', { done, size }),
  readyIn: (minutes: number) => {
    const hours = Math.floor(minutes / 60)
    if (hours === 0) return t('Ready in {minutes} min', { minutes })
    if (hours < 48) return t('Ready in {hours} h {minutes} min', { hours, minutes: minutes % 60 })
    return plural(Math.round(minutes / (24 * 60)), 'Ready in {count} day', 'Ready in {count} days')
  },
  waiting: t('Waiting'),
  nothingYet: t('No files yet'),

  // Translators: free space on the disks.
  room: t('Room at home'),
  roomHint: t(
    'Kept files stay on the disks of your server. They start at once, and play without the internet.',
  ),
  used: (used: string, limit: string) => t('{used} of {limit} used', { used, limit }),
  noRoom: t('This server has no room for kept files'),
  noRoomHint: t('It needs a disk cache, and KEEP_SIZE must not be 0.'),
  defaultLimit: t('Default limit'),
  ownLimit: t('Limit set by an administrator'),
  showFiles: t('Show all files at home'),
  list: t('Kept at home'),
  none: t('Nothing is kept yet'),
  noneHint: t('Open the menu of a film, a series or a folder and choose “Keep at home”.'),
  hidden: {
    file: t('A private file'),
    folder: t('A private folder'),
    season: t('A season of a private series'),
    series: t('A private series'),
    list: t('A private list'),
  },
  // Translators: says for whom a file is kept.
  forYou: t('for you'),
  forPerson: (name: string) => t('for {name}', { name }),
  stopTitle: (person: string) => t('Stop keeping this for {person}?', { person }),
  stopText: (name: string, person: string) =>
    t(
      '{name} stays in the library, but may need the internet again. Only {person} can keep it again.',
      { name, person },
    ),
}
