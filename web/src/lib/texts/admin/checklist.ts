const LONGEST_NAME = 16

export const checklistTexts = {
  title: 'Finish setting up',
  count: (done: number, all: number) => `${done} of ${all} done. Only you see this list.`,
  done: 'Done',
  busy: 'They are kept. Some have not arrived at home yet.',
  steps: {
    recovery_key: {
      title: 'Save the recovery key',
      why: 'It brings your library back if this machine is lost.',
      action: 'Save the key',
    },
    films: {
      title: 'Add films',
      why: 'Drop them onto this page, send them to your bot, or attach a channel that has them.',
      action: 'Attach a channel',
    },
    photos: {
      title: 'Keep the photos at home',
      why: 'They are then safe if the channel is lost. Put them into a folder, and choose “Keep at home” for it.',
      action: 'Open Library',
    },
    posters: {
      title: 'Get posters',
      why: 'TelePlay can look up posters and descriptions for the folders that you choose.',
      action: 'Set up look-ups',
    },
    television: {
      title: 'Connect a television or an app',
      why: 'Use its browser, the Android app, Kodi, Stremio or an app for Jellyfin.',
      action: 'Show the steps',
    },
    family: {
      title: 'Invite the family',
      why: 'Let them send /start to your bot, or add profiles for those without Telegram.',
      action: 'Open People',
    },
  },
  keepFolder: (name: string) =>
    `Keep “${name.length > LONGEST_NAME ? `${name.slice(0, LONGEST_NAME)}…` : name}”`,
  keyFile: 'teleplay-recovery-key.txt',
  keySaved: 'The key is in your downloads. Move it to a safe place that is not on this server.',
  dismiss: 'Dismiss this list',
  dismissed: 'The list is dismissed.',
  undo: 'Undo',
}
