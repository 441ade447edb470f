import { count } from './count'

export const settingsTexts = {
  tabs: {
    settings: 'General',
    channels: 'Channels',
    profiles: 'Profiles',
    account: 'Account',
    links: 'Public links',
    keeps: 'At home',
    people: 'People',
    server: 'Server',
  },
  onlyAdmins: 'Only administrators can see this page.',
  opening: 'Who is watching?',
  openingHint: (name: string) => `TelePlay need not ask if only ${name} uses this browser.`,
  ask: 'Ask at the start',
  dontAsk: 'Don’t ask',
  theme: 'Theme',
  themes: { system: 'Like the system', dark: 'Dark', light: 'Light' },
  layout: 'Layout',
  layouts: { tv: 'TV', desktop: 'Desktop' },
  layoutHint: 'Choose Desktop to manage files and see all settings.',
  textSize: 'Text size',
  textSizes: { normal: 'Normal', large: 'Large' },
  singleKeys: 'Single-key shortcuts',
  singleKeysHint: 'Switch them off if you use speech input, or press keys by accident.',
  switched: { on: 'On', off: 'Off' },
  library: 'Posters and files',
  keyboard: 'Keyboard',
  backup: 'Backup and recovery key',
  duplicates: 'Find duplicates',
  shortcuts: 'Keyboard shortcuts',
}

export const connectTexts = {
  title: 'Connect a device',
  hint: 'Choose a device to see its app, the address and the steps.',
  devices: {
    androidTV: 'Android TV, Google TV',
    fireTV: 'Fire TV',
    androidPhone: 'Android phone',
    appleTV: 'Apple TV',
    iPhone: 'iPhone, iPad',
    roku: 'Roku',
    samsung: 'Samsung TV',
    lg: 'LG TV',
    other: 'Other television',
    kodi: 'Kodi',
    windows: 'Windows',
    mac: 'Mac',
    linux: 'Linux',
  },
}

export const botFolderTexts = {
  title: 'Files that you send to the bot',
  toTop: 'They go to the top of your library, where only you see them.',
  toFolder: (name: string) => `They go to the folder “${name}”.`,
  toShared: (name: string, owner: string) =>
    `They go to the shared folder “${name}”, and then belong to ${owner}.`,
  unavailable: 'The folder that you chose is deleted, or you may no longer add to it.',
  choose: 'Choose a folder',
  chooseText:
    'In another person’s folder, your files belong to that person. The choice also counts for files that the bot is still saving.',
  top: 'Use no folder',
  use: 'Use',
  useNamed: (path: string) => `Use ${path}`,
}

const videos = (n: number) => count(n, { one: '# film or episode', other: '# films and episodes' })

export const nfoMarksTexts = {
  title: 'Take over watched marks from NFO files',
  offer: (n: number) =>
    `NFO files from Kodi or Jellyfin mark ${videos(n)} as watched. Only you get these marks, and your progress in TelePlay stays.`,
  takeOver: (n: number) => count(n, { one: 'Take over # mark', other: 'Take over # marks' }),
  working: 'Taking over…',
  done: 'Done',
  result: (n: number) => `TelePlay has marked ${videos(n)} as watched.`,
}

export const joinTexts = {
  title: 'Waiting to join',
  hint: 'Everybody can choose any name in Telegram. Allow only people whom you expect.',
  noUsername: 'No username',
  telegramId: (id: number) => `Telegram id ${id}`,
  allow: 'Allow',
  allowNamed: (name: string) => `Allow ${name}`,
  refuse: 'Refuse',
  refuseNamed: (name: string) => `Refuse ${name}`,
  allowText:
    'Choose the folders that this person gets, besides those that are shared with everybody. You can change that later with Share.',
  noFolders: 'You have no folders to share yet. This person starts with what others share.',
  rights: { none: 'No access', view: 'Can watch', add: 'Can add' },
  allowed: (name: string) => `${name} may now use the library.`,
  refused: (name: string) => `Refused ${name}. /people in the bot can change that.`,
}

export const languageTexts = {
  languages: 'Languages',
  hint: 'Films start with the first of these languages that they have, on all your devices. A choice in the player goes first, for the films of the same folder.',
  audio: 'Sound',
  subtitles: 'Subtitles',
  add: 'Add a language',
  remove: 'Remove',
  mode: 'Show subtitles',
  modes: {
    marked: 'Default',
    forced: 'Only forced',
    foreign: 'With foreign sound',
    always: 'Always',
  },
  modeHints: {
    marked: 'Subtitles appear when a film marks them as default or as forced.',
    forced: 'Forced subtitles translate only signs and the few lines in another language.',
    foreign: 'Subtitles appear when the sound is in none of your languages for subtitles.',
    always: 'Subtitles appear whenever a film has them in one of your languages.',
  },
}

export const backupTexts = {
  backup: 'Backup',
  backupHint:
    'Every night TelePlay stores an encrypted copy of the library’s people, folders, names and progress in the channel, and on the nodes’ disks.',
  loading: 'Asking for the last backup…',
  busy: 'Making a backup…',
  due: 'The next backup follows in a few minutes, if the library has files.',
  made: (moment: string) => `Last backup: ${moment}`,
  now: 'Back up now',
  key: 'Recovery key',
  keyHint:
    'If the server is lost, “teleplay restore” brings the library back with this key. Keep it secret, and somewhere else: in a password manager or on paper.',
  show: 'Show key',
  hide: 'Hide key',
  copy: 'Copy key',
  copied: 'The recovery key is copied.',
  notCopied: 'The browser refuses to copy. Show the key and select it.',
}

export const accountTexts = {
  logins: 'Logins',
  loginsHint: 'These devices are logged in as you. Log out one that you have lost or do not know.',
  unknownDevice: 'Unknown device',
  thisBrowser: 'This browser',
  lastSeen: (day: string) => `Last seen ${day}`,
  loggedIn: (day: string) => `logged in ${day}`,
  logOut: 'Log out',
  logOutNamed: (name: string) => `Log out ${name}`,
  logOutAll: 'Log out everywhere',
  logOutAllTitle: 'Log out everywhere?',
  logOutAllText: 'All your devices must log in again, also this browser.',
  passwordsStay:
    'Programs with an app password keep their access, unless you delete the passwords.',
  logOutPasswords: { keep: 'Keep app passwords', delete: 'Delete them' },
  passwords: 'App passwords',
  passwordsHint:
    'With an app password, a player such as Kodi or VLC can play your files, or a program can upload files.',
  created: (day: string) => `Created ${day}`,
  deletePassword: (name: string) => `Delete the app password ${name}`,
  newPassword: 'New app password',
  passwordName: 'Which player or program is it for?',
  scope: 'What may it do?',
  scopes: { playlists: 'Playlists', watch: 'Watch', upload: 'Upload', all: 'Everything' },
  scopeHints: {
    playlists: 'It can open your playlists and play their files, as Kodi and VLC do.',
    watch: 'It can browse, play and download your files, and save progress and favourites.',
    upload: 'It can add files and replace changed ones, but not play or download any.',
    all: 'It can see, change, share and delete your files, but not manage logins or the server.',
  },
  scopeFacts: {
    playlists: 'Only playlists',
    watch: 'Only watching',
    upload: 'Only uploads',
    all: 'Full access',
  },
  profile: 'Who uses the password?',
  ofProfile: (name = '') => `Profile ${name}`,
  create: 'Create',
  copy: 'Copy password',
  copied: 'Copied the password.',
  shownOnce: 'This password is shown only now:',
  playlistHint: 'Open this playlist in the player, with any user name:',
  uploadHint: 'Set TELEPLAY_TOKEN to it, and upload a folder with:',
  davHint: 'Open this address by WebDAV, with any user name:',
  bearerHint: 'The program sends it in this header:',
  olderServer: 'This password opens only playlists. For other rights, upgrade the server first.',
  noProfile: 'For an app password with a profile, upgrade the server first.',
  space: 'Your files',
  trash: 'Trash',
}

export const peopleTexts = {
  people: 'People and their space',
  hint: 'A new person presses Start in the bot, and you allow them here or in your chat. Send /people to the bot to remove somebody.',
  admin: 'Administrator',
  active: (day: string) => `Active ${day}`,
  logOutTitle: (name: string) => `Log out ${name} everywhere?`,
  logOutText: 'Their files stay, and they can log in again.',
  loggedOut: (name: string) => `Logged out ${name} on all devices.`,
}

export const serverTexts = {
  fine: 'No problems found',
  missing: (address: string, why: string) => `The node at ${address} is missing: ${why}`,
  nodes: (n: number) => count(n, { one: '# node', other: '# nodes' }),
  streams: 'Open streams',
  fromCache: 'From the cache',
  fromTelegram: 'From Telegram',
  rate: (megabytes: number) => `${megabytes.toFixed(1)} MB/s`,
  highest: (value: string) => `Highest value of the last two minutes: ${value}`,
  details: 'Details',
  nodeList: 'Nodes',
  states: {
    alive: 'Running',
    warming: 'Starting',
    suspect: 'Does not answer',
    draining: 'Shutting down',
    gone: 'Stopped',
  },
  leader: 'leader',
  site: (name: string) => `site ${name}`,
  openStreams: (n: number) => count(n, { one: '# stream', other: '# streams' }),
  memory: 'Cache in memory',
  disk: 'Cache on disk',
  used: (used: string, size: string) => `${used} of ${size}`,
  diskUse: {
    read: 'Read by viewers',
    filled: 'Filled ahead',
    kept: 'Kept at home',
    free: 'Free on the disk',
  },
  converter: {
    name: 'Converts films',
    abilities: (encoder: string, pictures: number) =>
      pictures > 0
        ? `${count(pictures, { one: '# picture', other: '# pictures' })} at once, with ${encoder}`
        : 'Only their sound',
    job: (file: number, picture: boolean) =>
      `File ${file}, picture ${picture ? 'converted' : 'copied'}`,
    viewers: (n: number) => count(n, { one: '# viewer', other: '# viewers' }),
  },
  sent: 'Sent since its start',
  percent: (part: number) => `${Math.round(100 * part)} %`,
  diskPaused: 'The disk is full or broken',
  bot: (name: string, main: boolean) => (main ? `@${name} (main)` : `@${name}`),
  connections: (n: number) => count(n, { one: '# connection', other: '# connections' }),
  waits: (time: string) => `Waits ${time} for Telegram`,
  botStates: { connecting: 'Connecting', out: 'Cannot be used' },
  drain: 'Drain',
  drainNamed: (name: string) => `Drain ${name}`,
  drainTitle: (name: string) => `Drain ${name}?`,
  drainText:
    'The node accepts no new streams and then stops. Films continue at the other nodes. You must start it again on its machine.',
  drainLeader: 'This node leads. Only with PostgreSQL can another node take over the library.',
  jobs: 'Jobs',
  waitingJobs: (n: number) => count(n, { one: '# job is waiting', other: '# jobs are waiting' }),
  jobsUnknown: 'No leader reports its jobs',
  jobKinds: (replies: number, deletions: number, thumbnails: number) => [
    `Replies ${replies}`,
    `Deletions ${deletions}`,
    `Thumbnails ${thumbnails}`,
  ],
  events: 'Recent events',
}

export const playbackTexts = {
  playback: 'Playback',
  hint: 'For series and lists, on all your devices. Music and audiobooks always continue.',
  autoplay: 'Autoplay the next episode',
  setByAdult: (on: boolean) => `${on ? 'On' : 'Off'}. An adult can change this.`,
  skipIntros: 'Skip intros automatically',
}
