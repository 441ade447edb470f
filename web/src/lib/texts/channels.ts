import { count } from './count'

/** Texts about attached channels. */
export const channelTexts = {
  attachTitle: 'Attach a channel',
  attachHint:
    'A Telegram channel that you administer becomes a folder, and new posts appear by themselves. Nothing is copied, and TelePlay never changes or deletes your posts.',
  steps: (bot: string) => [
    'In Telegram, tap the channel’s name, then Administrators and Add Admin.',
    `Search for ${bot} and add it. It needs no right to post, edit or delete.`,
    'The channel then appears here. Press “Attach”.',
  ],
  attach: 'Attach',
  attachNamed: (title: string) => `Attach ${title}`,
  botIsThere: 'The bot is in this channel',
  storage: 'The storage channel: adds the files that people have posted there themselves',
  notListed: 'If it does not appear: its id, or the link of a post',
  example: 'https://t.me/c/1234567890/5',
  noId: 'Paste a link that begins with https://t.me/c/, or an id that begins with -100. The links of a public channel have no id: remove the bot there, and add it again.',

  attachedTitle: 'Attached channels',
  files: (n: number) => count(n, { one: '# file', other: '# files' }),
  states: {
    scanning: 'Scanning',
    ready: 'Up to date',
    no_access: 'No access',
    protected: 'Protected',
  },
  scanOf: (title: string) => `Scan of ${title}`,
  remedies: {
    no_access: (bot: string) =>
      `Its files do not play, because TelePlay can no longer read it. Check in Telegram that both ${bot} and you are its administrators.`,
    protected: () =>
      'Its files do not play, because the channel forbids saving them. In Telegram, switch off “Restrict saving content” under Channel Type.',
  },
  botsWithoutAccess: (ids: number[]) =>
    `${count(ids.length, { one: '# helper bot is', other: '# helper bots are' })} not in this channel (id ${ids.join(', ')}). Its films load faster if you add all your bots.`,
  open: 'Open folder',
  openNamed: (title: string) => `Open folder of ${title}`,
  scan: 'Scan again',
  scanNamed: (title: string) => `Scan again: ${title}`,
  detach: 'Detach',
  detachNamed: (title: string) => `Detach ${title}`,
  detachTitle: (title: string) => `Detach “${title}”?`,
  detachText:
    'Its files leave the library, also those that you have moved to other folders. Their progress, favourites and public links are lost. All posts stay in Telegram, and you can attach the channel again.',
  wasDetached: (title: string) => `Detached “${title}”.`,

  postsStay:
    'Files from an attached channel only leave the library: their posts stay in Telegram. Deleting a channel’s folder for good detaches the channel, unless some of its files are in other folders.',
}
