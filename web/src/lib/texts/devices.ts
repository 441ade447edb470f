import { t, tIn } from '../language/translate'
import { typed } from './values'

// Only the dialog "Connect a device" loads these texts.

export const deviceTexts = {
  app: t('App'),
  address: t('Address'),
  password: t('App password'),
  passwordHint: t('It can only watch, and is listed in Settings, Account.'),
  shownOnce: (name?: string) =>
    name
      ? t('App password for {name}. It is shown only now.', { name })
      : t('Your app password. It is shown only now.'),
  create: t('Create'),
  createPassword: t('Create an app password'),
  cannotCreate: t(
    'This login can only watch. Create the app password on a device with full access, in Settings, Connect a device.',
  ),
  // Translators: a verb.
  copy: t('Copy'),
  copyAddress: t('Copy the address'),
  copyPassword: t('Copy the password'),
  copied: t('Copied.'),
  notCopied: t('This browser does not allow copying. Select the text.'),
  bot: t('The bot, for the six digits'),
  open: tIn('verb', 'Open'),
  localAddress: (address: string) =>
    t(
      'Other devices cannot reach {address}. There, use the server’s address in your network instead.',
      { address },
    ),
  jellyfin: {
    off: t(
      'This app cannot connect yet. An administrator must turn on Jellyfin’s apps on the Server page.',
    ),
    unserved: t(
      'This app cannot connect yet. The administrator must let the proxy pass {path} on to TelePlay.',
      { path: typed('/jellyfin') },
    ),
  },
  toSwitch: t('Open the Server page'),
  instead: (app: string) => t('Until then, choose “{app}” above.', { app }),
  offered: (version: string) => t('This server offers version {version}.', { version }),
  missing: t('This node has no app to offer yet. The page at the address says how to supply it.'),
  download: t('Download'),
  whatToDo: t('Open the page'),
  findsServer: (address: string) =>
    t('At home the app finds this server by itself. Elsewhere, type {address} in the app.', {
      address: typed(address),
    }),
  scan: t('Or scan this code with the phone’s camera:'),
  androidCode: t('QR code with the address of this server'),
  openAndroid: t('Open in the app'),
}

export const stremioTexts = {
  about: t('An add-on shows your films and series in Stremio, also on Stremio’s own pages.'),
  stored: t(
    'Stremio stores the address in your Stremio account. It opens only films and series, and stops working when you delete its app password in Settings, Account.',
  ),
  limits: t(
    'Stremio sends no progress back to TelePlay. A child’s profile does not limit Stremio’s own catalogues or other add-ons.',
  ),
  address: t('Address of the add-on'),
  addressHint: t('It contains a secret key, and is shown only now.'),
  create: t('Create the address'),
  // Translators: a button that installs an add-on in Stremio.
  install: t('Install'),
  steps: [
    t('Create the address, and choose Install on a device that has Stremio.'),
    // Translators: name the page Addons as Stremio does in your language.
    t(
      'If Stremio does not open, copy the address, and paste it into the search of its page Addons.',
    ),
    t('On the television, log in to Stremio with the same account.'),
  ],
  needsHTTPS: t(
    'Stremio needs an address with HTTPS. An administrator can turn on HTTPS on the Server page.',
  ),
  onlyHere: t('Until then, the add-on works only in Stremio on this computer.'),
}

export const wayTexts = {
  browser: t('Browser'),
  adb: t('TelePlay with adb'),
  infuseDav: t('Infuse by WebDAV'),
  fileManager: t('File manager'),
  // Translators: the file manager of Windows, by its name in your language.
  explorer: t('File Explorer'),
  androidLimits: t('The app needs Android 6. Devices with Fire OS 5 or Vega OS cannot install it.'),
  otherApp: t(
    'This app is not made by TelePlay, and is untested on real devices. It can only watch, and shares your progress.',
  ),
  davLimits: t('Files can only be read, and your progress is not shared with other devices.'),
  noAppForLG: t(
    'The browser must be from 2021 or newer. Jellyfin’s app for LG does not work with TelePlay.',
  ),
  dlnaWarning: t(
    'DLNA has no login. Everybody in your network can see and play all files that the app password opens.',
  ),
  explorerWarning: t(
    'File Explorer needs an address with HTTPS, and opens no files over 50 MB. Use rclone for films.',
  ),
}

interface Server {
  origin: string
  secure: boolean
  host: string
  port: string
  password: string
}

const logIn = t('Type any user name, and the app password.')
const protocol = ({ secure }: Server) => (secure ? 'HTTPS' : 'HTTP')
const addToRclone = ({ origin, password }: Server) =>
  t('Run {command}.', {
    command: typed(
      `rclone config create teleplay webdav url=${origin}/dav/ user=me pass=${password} --obscure`,
    ),
  })

export const stepTexts = {
  androidTV: [
    t('Install {app} from Google Play.', { app: 'Downloader' }),
    // Translators: name the menus as Android TV does in your language.
    t('Open Settings, System, About, and press OK seven times on the build.'),
    // Translators: name the menus as Android TV does in your language. Downloader is an app.
    t('Open Settings, Apps, Security & restrictions, Unknown sources, and switch Downloader on.'),
    // Translators: name the button Install as Android does in your language.
    t('Type the address into Downloader, and choose Install.'),
  ],
  fireTV: [
    t('Install {app} from the Appstore.', { app: 'Downloader' }),
    // Translators: name the menus as Fire TV does in your language.
    t('Open Settings, My Fire TV, About, and press OK seven times on the device’s name.'),
    // Translators: name the menus as Fire TV does in your language. Downloader is an app.
    t('Go back to Developer options, Install unknown apps, and switch Downloader on.'),
    t('Type the address into Downloader, and choose Install.'),
  ],
  adb: [
    // Translators: name the setting as Android TV does in your language.
    t('Switch on ADB debugging in the television’s developer options.'),
    t('Download {name} from the address.', { name: typed('teleplay.apk') }),
    t('Run {command} with the television’s IP address, and confirm on the television.', {
      command: typed('adb connect'),
    }),
    t('Run {command}.', { command: typed('adb install -r teleplay.apk') }),
  ],
  androidPhone: [
    t('Open the address in the phone’s browser.'),
    t('Open the download, and allow the browser to install apps.'),
  ],
  browser: [
    t('Open the address in the device’s browser.'),
    t('Send the code on the screen to the bot, and confirm in the chat.'),
  ],
  install: {
    googlePlay: (app: string) => t('Install {app} from Google Play.', { app }),
    apple: (app: string) => t('Install {app} from the App Store.', { app }),
    // Translators: the Appstore is Amazon's.
    amazon: (app: string) => t('Install {app} from the Appstore.', { app }),
    roku: (app: string) => t('Install {app} from Roku’s store.', { app }),
  },
  // Translators: Apps is the store on Samsung's televisions.
  installOnSamsung: t('Install Jellyfin from Samsung’s Apps. Not every model and country has it.'),
  quickConnect: [
    t('Add a server in the app, and type the address.'),
    // Translators: name Quick Connect as Jellyfin does in your language.
    t('Choose Quick Connect. The app shows six digits.'),
    t('Send the digits to the bot. It asks whether to allow the login, and for which profile.'),
  ],
  infuse: (kind: string, path: string, server: Server) => [
    t('Install {app} from the App Store.', { app: 'Infuse' }),
    // Translators: a share is Infuse's word for a server. {kind} is Jellyfin or WebDAV.
    t('In its settings, add a share of the kind {kind} with the address {address}.', {
      kind,
      address: typed(server.host),
    }),
    // Translators: name Advanced as Infuse does in your language.
    t('Under Advanced, set the port {port} and the path {path}. The connection uses {protocol}.', {
      port: typed(server.port),
      path: typed(path),
      protocol: protocol(server),
    }),
    logIn,
  ],
  kodi: (server: Server) => [
    // Translators: name the menus as Kodi does in your language.
    t('Open Videos, Files, Add videos, Browse, Add network location.'),
    // Translators: name the choice as Kodi does in your language.
    t('Choose the protocol “WebDAV server ({protocol})”.', { protocol: protocol(server) }),
    t('Type the server address {address}, the remote path {path} and the port {port}.', {
      address: typed(server.host),
      path: typed('dav'),
      port: typed(server.port),
    }),
    logIn,
  ],
  finder: [
    // Translators: name the menus as macOS does in your language.
    t('In the Finder, choose Go, Connect to Server, and type the address.'),
    logIn,
  ],
  explorer: [
    // Translators: name the menus as Windows does in your language.
    t('Right-click This PC, choose Map network drive, and type the address.'),
    logIn,
  ],
  linux: ({ origin }: Server) => [
    // Translators: Files and Dolphin are programs.
    t('In GNOME’s Files, press Ctrl+L and type {address}. In Dolphin, type {other}.', {
      address: typed(`${origin.replace('http', 'dav')}/dav/`),
      other: typed(`${origin.replace('http', 'webdav')}/dav/`),
    }),
    logIn,
  ],
  rclone: (server: Server) => [
    t('Install rclone.'),
    addToRclone(server),
    t('{command} lists your files, and {other} downloads them.', {
      command: typed('rclone lsf teleplay:'),
      other: typed('rclone copy teleplay: FOLDER'),
    }),
  ],
  rcloneOnWindows: (server: Server) => [
    t('Install rclone and WinFsp.'),
    addToRclone(server),
    t('Run {command}. Your files are on the drive T: while it runs.', {
      command: typed('rclone mount teleplay: T: --read-only'),
    }),
  ],
  dlna: (server: Server) => [
    t('Install rclone on a computer in the television’s network.'),
    addToRclone(server),
    t('Run {command}, and leave it running.', {
      command: typed('rclone serve dlna teleplay: --name TelePlay --read-only'),
    }),
    t('On the television, choose TelePlay among the sources, or in its media player.'),
  ],
}
