// Only the dialog "Connect a device" loads these texts.

export const deviceTexts = {
  app: 'App',
  address: 'Address',
  password: 'App password',
  passwordHint: 'It can only watch, and is listed in Settings, Account.',
  shownOnce: (name: string) => `App password for ${name}. It is shown only now.`,
  create: 'Create',
  createPassword: 'Create an app password',
  cannotCreate:
    'This login can only watch. Create the app password on a device with full access, in Settings, Connect a device.',
  copy: 'Copy',
  copyAddress: 'Copy the address',
  copyPassword: 'Copy the password',
  copied: 'Copied.',
  notCopied: 'This browser does not allow copying. Select the text.',
  bot: 'The bot, for the six digits',
  open: 'Open',
  localAddress: (host: string) =>
    `Other devices cannot reach ${host}. There, use the server’s address in your network instead.`,
  jellyfin: {
    off: 'This app cannot connect yet. The administrator must set `JELLYFIN_APPS=on` and restart TelePlay.',
    unserved:
      'This app cannot connect yet. The administrator must upgrade TelePlay, and let the proxy pass `/jellyfin` on to it.',
  },
  instead: (app: string) => `Until then, choose “${app}” above.`,
  offered: (version: string) => `This server offers version ${version}.`,
  missing: 'This node has no app to offer yet. The page at the address says how to supply it.',
  download: 'Download',
  whatToDo: 'Open the page',
  findsServer: (address: string) =>
    `At home the app finds this server by itself. Elsewhere, type \`${address}\` in the app.`,
  scan: 'Or scan this code with the phone’s camera:',
  androidCode: 'QR code with the address of this server',
  openAndroid: 'Open in the app',
}

export const wayTexts = {
  browser: 'Browser',
  adb: 'TelePlay with adb',
  infuseDav: 'Infuse by WebDAV',
  fileManager: 'File manager',
  androidLimits: 'The app needs Android 6. Devices with Fire OS 5 or Vega OS cannot install it.',
  otherApp:
    'This app is not made by TelePlay, and is untested on real devices. It can only watch, and shares your progress.',
  davLimits: 'Files can only be read, and your progress is not shared with other devices.',
  noAppForLG:
    'The browser must be from 2021 or newer. Jellyfin’s app for LG does not work with TelePlay.',
  dlnaWarning:
    'DLNA has no login. Everybody in your network can see and play all files that the app password opens.',
  explorerWarning:
    'File Explorer needs an address with HTTPS, and opens no files over 50 MB. Use rclone for films.',
}

interface Server {
  origin: string
  secure: boolean
  host: string
  port: string
  password: string
}

const logIn = 'Type any user name, and the app password.'
const protocol = ({ secure }: Server) => (secure ? 'HTTPS' : 'HTTP')
const addToRclone = ({ origin, password }: Server) =>
  `Run \`rclone config create teleplay webdav url=${origin}/dav/ user=me pass=${password} --obscure\`.`

export const stepTexts = {
  androidTV: [
    'Install Downloader from Google Play.',
    'Open Settings, System, About, and press OK seven times on the build.',
    'Open Settings, Apps, Security & restrictions, Unknown sources, and switch Downloader on.',
    'Type the address into Downloader, and choose Install.',
  ],
  fireTV: [
    'Install Downloader from the Appstore.',
    'Open Settings, My Fire TV, About, and press OK seven times on the device’s name.',
    'Go back to Developer options, Install unknown apps, and switch Downloader on.',
    'Type the address into Downloader, and choose Install.',
  ],
  adb: [
    'Switch on ADB debugging in the television’s developer options.',
    'Download `teleplay.apk` from the address.',
    'Run `adb connect` with the television’s IP address, and confirm on the television.',
    'Run `adb install -r teleplay.apk`.',
  ],
  androidPhone: [
    'Open the address in the phone’s browser.',
    'Open the download, and allow the browser to install apps.',
  ],
  browser: [
    'Open the address in the device’s browser.',
    'Send the code on the screen to the bot, and confirm in the chat.',
  ],
  install: (app: string, store: string) => `Install ${app} from ${store}.`,
  installOnSamsung: 'Install Jellyfin from Samsung’s Apps. Not every model and country has it.',
  quickConnect: [
    'Add a server in the app, and type the address.',
    'Choose Quick Connect. The app shows six digits.',
    'Send the digits to the bot. It asks whether to allow the login, and for which profile.',
  ],
  infuse: (kind: string, path: string, server: Server) => [
    'Install Infuse from the App Store.',
    `In its settings, add a share of the kind ${kind} with the address \`${server.host}\`.`,
    `Under Advanced, set the port \`${server.port}\` and the path \`${path}\`. The connection uses ${protocol(server)}.`,
    logIn,
  ],
  kodi: (server: Server) => [
    'Open Videos, Files, Add videos, Browse, Add network location.',
    `Choose the protocol “WebDAV server (${protocol(server)})”.`,
    `Type the server address \`${server.host}\`, the remote path \`dav\` and the port \`${server.port}\`.`,
    logIn,
  ],
  finder: ['In the Finder, choose Go, Connect to Server, and type the address.', logIn],
  explorer: ['Right-click This PC, choose Map network drive, and type the address.', logIn],
  linux: ({ origin }: Server) => [
    `In GNOME’s Files, press Ctrl+L and type \`${origin.replace('http', 'dav')}/dav/\`. In Dolphin, type \`${origin.replace('http', 'webdav')}/dav/\`.`,
    logIn,
  ],
  rclone: (server: Server) => [
    'Install rclone.',
    addToRclone(server),
    '`rclone lsf teleplay:` lists your files, and `rclone copy teleplay: FOLDER` downloads them.',
  ],
  rcloneOnWindows: (server: Server) => [
    'Install rclone and WinFsp.',
    addToRclone(server),
    'Run `rclone mount teleplay: T: --read-only`. Your files are on the drive T: while it runs.',
  ],
  dlna: (server: Server) => [
    'Install rclone on a computer in the television’s network.',
    addToRclone(server),
    'Run `rclone serve dlna teleplay: --name TelePlay --read-only`, and leave it running.',
    'On the television, choose TelePlay among the sources, or in its media player.',
  ],
}
