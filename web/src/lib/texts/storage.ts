import { plural, t } from '../language/translate'

/** What Home says when Telegram refuses the storage channel. */
export const lostChannelTexts = {
  title: t('The storage channel is lost'),
  effect: t(
    'Files that are at home still play. Its other files do not, and no new files can be added.',
  ),
  tellAdmin: t(
    'The bot was removed from the channel, or the channel was deleted. Tell the administrator of this server, who can add the bot again or move the library.',
  ),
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
