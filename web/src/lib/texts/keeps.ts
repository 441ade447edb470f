import { count } from './count'

export const keepTexts = {
  keep: 'Keep at home',
  stop: 'Stop keeping',
  stopNamed: (name: string) => `Stop keeping ${name}`,
  showList: 'Show what is kept',
  keepSeason: (season: string) => `Keep ${season} at home`,
  allSeasons: 'all seasons',
  season: (n: number) => `season ${n}`,
  started: (what: string, size: string) => `Keeping ${what} at home (${size}).`,
  stopped: (what: string) => `Stopped keeping ${what}.`,
  refused: (what: string) => `${what} does not fit`,

  atHome: 'At home',
  kept: 'Kept at home',
  fetching: 'Being fetched',
  episodesAtHome: (n: number) => count(n, { other: '# at home' }),
  percent: (n: number) => `${n} %`,
  stored: (stored: string, size: string) => `${stored} of ${size}`,
  readyIn: (time: string) => `Ready in ${time}`,
  minutes: (n: number) => `${n} min`,
  hours: (hours: number, minutes: number) => `${hours} h ${minutes} min`,
  days: (n: number) => count(n, { one: '# day', other: '# days' }),
  waiting: 'Waiting',
  nothingYet: 'No files yet',

  room: 'Room at home',
  roomHint:
    'Kept files stay on the disks of your server. They start at once, and play without the internet.',
  used: (used: string, limit: string) => `${used} of ${limit} used`,
  noRoom: 'This server has no room for kept files',
  noRoomHint: 'It needs a disk cache, and KEEP_SIZE must not be 0.',
  defaultLimit: 'Default limit',
  ownLimit: 'Limit set by an administrator',
  showFiles: 'Show all files at home',
  list: 'Kept at home',
  none: 'Nothing is kept yet',
  noneHint: 'Open the menu of a film, a series or a folder and choose “Keep at home”.',
  hidden: {
    file: 'A private file',
    folder: 'A private folder',
    season: 'A season of a private series',
    series: 'A private series',
    list: 'A private list',
  },
  forYou: 'for you',
  forPerson: (name: string) => `for ${name}`,
  stopTitle: (person: string) => `Stop keeping this for ${person}?`,
  stopText: (name: string, person: string) =>
    `${name} stays in the library, but may need the internet again. Only ${person} can keep it again.`,

  changeLimit: 'Change limit',
  limitTitle: 'Limit for kept files',
  limitField: 'Size, such as 500 GB or 1.5 TB',
  limitHint: (usual: string, most: string) =>
    `The default is ${usual}. The disks have room for at most ${most}.`,
  belowUsed: (used: string) =>
    `${used} are kept now. With this limit, the files that were added last are no longer kept.`,
  noSize: 'Type a size such as 500 GB or 1.5 TB.',
  useDefault: 'Use default',
}
