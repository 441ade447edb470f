import { plural, t, tIn } from '../language/translate'

export const settingsTexts = {
  seenByAdmins: t(
    'Administrators see when you play something, on which device, and whether it stalls. They see its title only if they can open that file themselves.',
  ),
  tabs: {
    settings: t('General'),
    // Translators: channels in Telegram.
    channels: t('Channels'),
    profiles: t('Profiles'),
    account: t('Account'),
    links: t('Public links'),
    keeps: t('At home'),
    people: t('People'),
    server: t('Server'),
  },
  onlyAdmins: t('Only administrators can see this page.'),
  opening: t('Who is watching?'),
  openingHint: (name?: string) =>
    name
      ? t('TelePlay need not ask if only {name} uses this browser.', { name })
      : t('TelePlay need not ask if only you use this browser.'),
  ask: t('Ask at the start'),
  dontAsk: t('Don’t ask'),
  theme: t('Theme'),
  themes: {
    system: t('Like the system'),
    // Translators: a theme.
    dark: t('Dark'),
    // Translators: a theme.
    light: t('Light'),
  },
  layout: t('Layout'),
  layouts: {
    tv: t('TV'),
    // Translators: the layout for a computer.
    desktop: t('Desktop'),
  },
  layoutHint: t('Choose Desktop to manage files and see all settings.'),
  textSize: t('Text size'),
  textSizes: { normal: tIn('size of text', 'Normal'), large: tIn('size of text', 'Large') },
  singleKeys: t('Single-key shortcuts'),
  singleKeysHint: t('Switch them off if you use speech input, or press keys by accident.'),
  switched: {
    // Translators: the state of a setting.
    on: t('On'),
    // Translators: the state of a setting.
    off: t('Off'),
  },
  library: t('Posters and files'),
  keyboard: t('Keyboard'),
  backup: t('Backup and recovery key'),
  tidy: t('Tidy up'),
  shortcuts: t('Keyboard shortcuts'),
}

export const connectTexts = {
  title: t('Connect a device'),
  hint: t('Choose a device to see its app, the address and the steps.'),
  devices: {
    androidTV: 'Android TV, Google TV',
    fireTV: 'Fire TV',
    androidPhone: t('Android phone'),
    appleTV: 'Apple TV',
    iPhone: 'iPhone, iPad',
    roku: 'Roku',
    samsung: t('Samsung TV'),
    lg: t('LG TV'),
    other: t('Other television'),
    kodi: 'Kodi',
    stremio: 'Stremio',
    windows: 'Windows',
    mac: 'Mac',
    linux: 'Linux',
  },
}

export const botFolderTexts = {
  title: t('Files that you send to the bot'),
  toTop: t('They go to the top of your library, where only you see them.'),
  toFolder: (name: string) => t('They go to the folder “{name}”.', { name }),
  toShared: (name: string, person: string) =>
    t('They go to the shared folder “{name}”, and then belong to {person}.', { name, person }),
  unavailable: t('The folder that you chose is deleted, or you may no longer add to it.'),
  choose: t('Choose a folder'),
  chooseText: t(
    'In another person’s folder, your files belong to that person. The choice also counts for files that the bot is still saving.',
  ),
  top: t('Use no folder'),
  // Translators: a button that chooses a folder.
  use: t('Use'),
  useNamed: (path: string) => t('Use {path}', { path }),
}

export const nfoMarksTexts = {
  title: t('Take over watched marks from NFO files'),
  offer: (n: number) =>
    plural(
      n,
      'NFO files from Kodi or Jellyfin have {count} mark: watched, begun or favourite. Only you get these marks, and your progress in TelePlay stays.',
      'NFO files from Kodi or Jellyfin have {count} marks: watched, begun or favourite. Only you get these marks, and your progress in TelePlay stays.',
    ),
  takeOver: (n: number) => plural(n, 'Take over {count} mark', 'Take over {count} marks'),
  working: t('Taking over…'),
  done: t('Done'),
  result: (n: number) =>
    plural(n, 'TelePlay has taken over {count} mark.', 'TelePlay has taken over {count} marks.'),
}

export const languageTexts = {
  languages: t('Languages'),
  hint: t(
    'Films start with the first of these languages that they have, on all your devices. A choice in the player goes first, for that film or series.',
  ),
  audio: t('Sound'),
  subtitles: t('Subtitles'),
  add: t('Add a language'),
  remove: t('Remove'),
  narration: t('Prefer audio description for blind people'),
  deafSubtitles: t('Prefer subtitles for deaf people'),
  mode: t('Show subtitles'),
  modes: {
    marked: t('Default'),
    forced: t('Only forced'),
    foreign: t('With foreign sound'),
    always: t('Always'),
  },
  modeHints: {
    marked: t('Subtitles appear when a film marks them as default or as forced.'),
    forced: t('Forced subtitles translate only signs and the few lines in another language.'),
    foreign: t('Subtitles appear when the sound is in none of your languages for subtitles.'),
    always: t('Subtitles appear whenever a film has them in one of your languages.'),
  },
}

export const accountTexts = {
  // Translators: the devices that are logged in.
  logins: t('Logins'),
  loginsHint: t(
    'These devices are logged in as you. Log out one that you have lost or do not know.',
  ),
  unknownDevice: t('Unknown device'),
  thisBrowser: t('This browser'),
  lastSeen: {
    today: t('Last seen today'),
    yesterday: t('Last seen yesterday'),
    // Translators: {date} is like "3 May".
    on: (date: string) => t('Last seen {date}', { date }),
  },
  loggedIn: {
    today: t('logged in today'),
    yesterday: t('logged in yesterday'),
    // Translators: {date} is like "3 May".
    on: (date: string) => t('logged in {date}', { date }),
  },
  logOut: t('Log out'),
  // Translators: {name} is a device that loses its login.
  logOutNamed: (name: string) => t('Log out {name}', { name }),
  logOutAll: t('Log out everywhere'),
  logOutAllTitle: t('Log out everywhere?'),
  logOutAllText: t('All your devices must log in again, also this browser.'),
  passwordsStay: t(
    'Programs with an app password keep their access, unless you delete the passwords.',
  ),
  logOutPasswords: { keep: t('Keep app passwords'), delete: t('Delete them') },
  passwords: t('App passwords'),
  passwordsHint: t(
    'With an app password, a player such as Kodi or VLC can play your files, or a program can upload files.',
  ),
  created: {
    today: t('Created today'),
    yesterday: t('Created yesterday'),
    // Translators: {date} is like "3 May".
    on: (date: string) => t('Created {date}', { date }),
  },
  deletePassword: (name: string) => t('Delete the app password {name}', { name }),
  newPassword: t('New app password'),
  passwordName: t('Which player or program is it for?'),
  scope: t('What may it do?'),
  scopes: {
    playlists: t('Playlists'),
    watch: tIn('what a password may do', 'Watch'),
    upload: tIn('what a password may do', 'Upload'),
    all: t('Everything'),
  },
  scopeHints: {
    playlists: t('It can open your playlists and play their files, as Kodi and VLC do.'),
    watch: t('It can browse, play and download your files, and save progress and favourites.'),
    upload: t('It can add files and replace changed ones, but not play or download any.'),
    all: t('It can see, change, share and delete your files, but not manage logins or the server.'),
  },
  scopeFacts: {
    playlists: t('Only playlists'),
    watch: t('Only watching'),
    upload: t('Only uploads'),
    all: t('Full access'),
    stremio: t('Only films and series in Stremio'),
  },
  profile: t('Who uses the password?'),
  ofProfile: (name = '') => t('Profile {name}', { name }),
  create: t('Create'),
  copy: t('Copy password'),
  copied: t('Copied the password.'),
  shownOnce: t('This password is shown only now:'),
  playlistHint: t('Open this playlist in the player, with any user name:'),
  uploadHint: t('Set TELEPLAY_TOKEN to it, and upload a folder with:'),
  davHint: t('Open this address by WebDAV, with any user name:'),
  bearerHint: t('The program sends it in this header:'),
  space: t('Your files'),
  spaceOf: {
    video: (size: string) => t('Videos {size}', { size }),
    audio: (size: string) => t('Music {size}', { size }),
    image: (size: string) => t('Photos {size}', { size }),
    document: (size: string) => t('Documents {size}', { size }),
    trash: (size: string) => t('Trash {size}', { size }),
  },
}

export const playbackTexts = {
  playback: t('Playback'),
  hint: t('For series and lists, on all your devices. Music and audiobooks always continue.'),
  autoplay: t('Autoplay the next episode'),
  setByAdult: (on: boolean) =>
    on ? t('On. An adult can change this.') : t('Off. An adult can change this.'),
  skipIntros: t('Skip intros automatically'),
}
