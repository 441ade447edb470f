import { count } from './count'

/** Texts that several screens share. */
export const commonTexts = {
  product: 'TelePlay',
  pageTitle: (name: string) => `${name} · TelePlay`,
  cancel: 'Cancel',
  back: 'Back',
  close: 'Close',
  tryAgain: 'Try again',
  details: 'Details',
  loading: 'Loading…',
  or: 'or',
  theBot: 'the bot',
  notCopied: (text: string) => `This browser does not allow copying. Select and copy this: ${text}`,
  request: 'Request',
  messages: 'Messages',
  today: 'today',
  yesterday: 'yesterday',
  bytes: (n: number) => `${n} ${n === 1 ? 'byte' : 'bytes'}`,
  hours: (n: number) => count(n, { one: '# hour', other: '# hours' }),
  minutes: (n: number) => count(n, { one: '# minute', other: '# minutes' }),
  seconds: (n: number) => count(n, { one: '# second', other: '# seconds' }),
}

/** Texts of the navigation, and of screens that cannot be shown. */
export const appTexts = {
  navigation: 'Main',
  more: 'More',
  skip: 'Skip to the content',
  noScreen: 'There is nothing at this address',
  toLibrary: 'Go to the library',
  reconnecting: 'Can’t reach TelePlay. Reconnecting…',
  newBot: (bot: string) =>
    `The library has a new bot. Press Start in @${bot}, so that it can write to you.`,
  openTelegram: 'Open Telegram',
  manyTabs: 'TelePlay is open in many tabs. This one shows what is new once another is closed.',
}

/** The names of the main screens. */
export const screenNames = {
  home: 'Home',
  films: 'Films',
  series: 'Series',
  library: 'Library',
  music: 'Music',
  photos: 'Photos',
  recent: 'Recent',
  favourites: 'Favourites',
  trash: 'Trash',
  settings: 'Settings',
  search: 'Search',
  duplicates: 'Duplicates',
}

/** What happened, and what to do next. */
export const errorTexts = {
  unknown: { title: 'Something went wrong', next: 'Try again; if it stays, reload the page.' },
  unreachable: { title: 'Can’t reach TelePlay', next: 'Check your connection, then try again.' },
  noTelegram: {
    title: 'TelePlay can’t reach Telegram',
    next: 'What is at home still plays. Check the server’s internet connection.',
  },
  telegramBusy: (seconds: number) => ({
    title: 'Telegram asks us to slow down',
    next: `Try again in ${commonTexts.seconds(seconds)}.`,
  }),
  telegramSilent: { title: 'Telegram does not answer', next: 'Try again in a moment.' },
  tooManyRequests: (seconds: number) => ({
    title: 'Too many requests',
    next: `Try again in ${commonTexts.seconds(seconds)}.`,
  }),
  nameTaken: { title: 'There is a folder with this name already', next: 'Choose another name.' },
  folderCycle: { title: 'A folder cannot go into itself', next: 'Choose another place.' },
  fileMissing: {
    title: 'The stored copy of this file is gone',
    next: 'It was deleted in Telegram. Upload the original, send it to the bot again, or post it in its attached channel.',
  },
  channelUnavailable: {
    title: 'TelePlay cannot read the channel of this file',
    next: 'The person who has attached it sees what to do under Settings, Channels. For the storage channel, an administrator sees it under Settings, Server.',
  },
  noRoom: (reason: string) => ({ title: 'There is not enough room at home', next: reason }),
  notFound: { title: 'It is not here any more', next: 'It may have been moved or deleted.' },
  server: { title: 'TelePlay has a problem', next: 'Try again in a moment.' },
  refused: (reason: string) => ({ title: 'That did not work', next: reason }),
}
