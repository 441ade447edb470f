import { plural, t } from '../language/translate'

/** Texts about attached channels. */
export const channelTexts = {
  contentOf: (name: string) => t('What “{name}” is for', { name }),
  contents: { automatic: t('Automatic'), films: t('Films'), photos: t('Photos') },
  contentHints: {
    films: t('This is a film channel. Its adverts and other pictures appear only in its folder.'),
    photos: t('The pictures of this channel appear in Photos and on Home.'),
  },
  attachTitle: t('Attach a channel'),
  attachHint: t(
    'A Telegram channel that you administer becomes a folder, and new posts appear by themselves. Nothing is copied, and TelePlay never changes or deletes your posts.',
  ),
  steps: (bot?: string) => [
    // Translators: name the buttons as Telegram does in your language.
    t('In Telegram, tap the channel’s name, then Administrators and Add Admin.'),
    bot
      ? t('Search for {bot} and add it. It needs no right to post, edit or delete.', { bot })
      : t('Search for the bot and add it. It needs no right to post, edit or delete.'),
    t('The channel then appears here. Press “Attach”.'),
  ],
  attach: t('Attach'),
  attachNamed: (title: string) => t('Attach {title}', { title }),
  botIsThere: t('The bot is in this channel'),
  storage: t('The storage channel: adds the files that people have posted there themselves'),
  notListed: t('If it does not appear: its id, or the link of a post'),
  example: 'https://t.me/c/1234567890/5',
  noId: t(
    'Paste a link that begins with {address}, or an id that begins with {number}. The links of a public channel have no id: remove the bot there, and add it again.',
    { address: 'https://t.me/c/', number: '-100' },
  ),

  attachedTitle: t('Attached channels'),
  files: (n: number) => plural(n, '{count} file', '{count} files'),
  states: {
    scanning: t('Scanning'),
    // Translators: the state of a channel whose posts have all been read.
    ready: t('Up to date'),
    no_access: t('No access'),
    // Translators: the state of a channel that forbids saving its files.
    protected: t('Protected'),
  },
  scanOf: (title: string) => t('Scan of {title}', { title }),
  problems: {
    not_followed: t(
      'TelePlay cannot read the new posts of this channel at the moment. It keeps trying.',
    ),
    scan_failing: t(
      'The scan of this channel keeps failing, so files may be missing. TelePlay keeps trying.',
    ),
  },
  outOfReach: t(
    'Bots can read only about the newest million posts of a channel. To add older files, forward them to another channel and attach it.',
  ),
  remedies: {
    no_access: (bot?: string) =>
      bot
        ? t(
            'Only its files at home play, because TelePlay can no longer read it. Check in Telegram that both {bot} and you are its administrators.',
            { bot },
          )
        : t(
            'Only its files at home play, because TelePlay can no longer read it. Check in Telegram that both the bot and you are its administrators.',
          ),
    protected: () =>
      // Translators: name the setting as Telegram does in your language.
      t(
        'Its files do not play, because the channel forbids saving them. In Telegram, switch off “Restrict saving content” under Channel Type.',
      ),
  },
  botsWithoutAccess: (ids: number[]) =>
    plural(
      ids.length,
      '{count} helper bot is not in this channel (id {ids}). Its films load faster if you add all your bots.',
      '{count} helper bots are not in this channel (id {ids}). Its films load faster if you add all your bots.',
      { ids: ids.join(', ') },
    ),
  open: t('Open folder'),
  openNamed: (title: string) => t('Open folder of {title}', { title }),
  scan: t('Scan again'),
  scanNamed: (title: string) => t('Scan again: {title}', { title }),
  detach: t('Detach'),
  detachNamed: (title: string) => t('Detach {title}', { title }),
  detachTitle: (title: string) => t('Detach “{title}”?', { title }),
  detachText: t(
    'Its files leave the library, also those that you have moved to other folders. Their progress, favourites and public links are lost.',
  ),
  canAttachAgain: t('TelePlay deletes no posts, and you can attach the channel again.'),
  lastCopiesStay: t(
    'Last copies at home stay, with their progress. They move to your folder “{folder}”, and are no longer shared.',
    { folder: 'Recovered' },
  ),
  wasDetached: (title: string) => t('Detached “{title}”.', { title }),

  postsStay: t(
    'Files from an attached channel only leave the library: their posts stay in Telegram. Deleting a channel’s folder for good detaches the channel, unless some of its files are in other folders.',
  ),
}
