import { plural, t } from '../language/translate'

/** What Home says when the storage channel or an attached one is lost. */
export const lostChannelTexts = {
  title: t('The storage channel is lost'),
  effect: t(
    'Files that are at home still play. Its other files do not, and no new files can be added.',
  ),
  tellAdmin: t(
    'The bot was removed from the channel, or the channel was deleted. Tell the administrator of this server, who can add the bot again or move the library.',
  ),
  blocked: t('Telegram has blocked the channel.'),
  reason: (reason: string) => t('Telegram says: “{reason}”', { reason }),
  emptied: t('Most posts of the channel were deleted.'),
  onlyAtHome: t('Files that are at home still play.'),
  askAdmin: t('Tell the administrator of this server.'),

  attachedTitle: (title: string) => t('The channel “{title}” is lost', { title }),
  attachedRefused: t('It was deleted, or you or the bot are no longer its administrators.'),
}

/** Texts about files that Telegram no longer has. */
export const lastCopyTexts = {
  // Translators: marks a file that Telegram no longer has, but the family's own server does.
  mark: t('Last copy'),
  missing: t('Missing'),
  title: t('Your last copies'),
  count: (n: number, size: string) =>
    plural(
      n,
      '{count} file ({size}) now exists only at home.',
      '{count} files ({size}) now exist only at home.',
      { size },
    ),
  sendAll: t('Send all again from home'),
  sending: t('Sending the last copies to Telegram. This takes as long as an upload.'),
  warning: (n: number) =>
    plural(
      n,
      'This includes the last copy of {count} file that Telegram no longer has. It can be lost for good.',
      'This includes the last copies of {count} files that Telegram no longer has. They can be lost for good.',
    ),
  stopTitle: (name: string) => t('Stop keeping {name}?', { name }),
  sendFirst: t('The owner can first send last copies to Telegram again, under Settings, At home.'),
}

export const lostFileTexts = {
  title: t('Your lost files'),
  hint: (n: number) =>
    plural(
      n,
      '{count} file is neither in Telegram nor at home. Upload the originals, and they return to their places, with their progress and links. This command sends only what the library lacks:',
      '{count} files are neither in Telegram nor at home. Upload the originals, and they return to their places, with their progress and links. This command sends only what the library lacks:',
    ),
  command: (server: string) => `teleplay upload FOLDER --server ${server}`,
  source: (path: string) => t('Uploaded from {path}', { path }),
  more: t('Show more'),
}

export const sendAgainTexts = {
  command: t('Send again from home'),
  started: (name: string) =>
    t('Sending “{name}” to Telegram again. This takes as long as an upload.', { name }),
}
