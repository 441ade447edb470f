import { stepTexts as steps, wayTexts as texts } from '@/lib/texts/devices'
import type { connectTexts } from '@/lib/texts/settings'
import { type Page, partsOf } from './server-address'

/** Stremio runs on many devices, and has a dialog of its own. */
export type Device = Exclude<keyof typeof connectTexts.devices, 'stremio'>

/** One way in which a device reaches the library. */
export interface Way {
  /** The app, as people find it on the device. */
  app: string
  /** What follows the server's address. */
  path: '' | '/app' | '/jellyfin' | '/dav/'
  /** Without it, the app itself says how to log in. */
  login?: 'quick-connect' | 'password'
  steps: string[]
  note?: string
  /** Stands before the steps. */
  warning?: string
}

/** Returns the ways of a device, the best one first. Each device has one that needs no setting. */
export function waysOf(device: Device, page: Page, password = 'PASSWORD'): [Way, ...Way[]] {
  const server = { ...partsOf(page), password }
  const own = (app: string, steps: string[]): Way => ({
    app,
    path: '/app',
    steps,
    note: texts.androidLimits,
  })
  const jellyfin = (app: string, install: string): Way => ({
    app,
    path: '/jellyfin',
    login: 'quick-connect',
    steps: [install, ...steps.quickConnect],
    note: texts.otherApp,
  })
  const dav = (app: string, steps: string[]): Way => ({
    app,
    path: '/dav/',
    login: 'password',
    steps,
    note: texts.davLimits,
  })
  const browser: Way = { app: texts.browser, path: '', steps: steps.browser }
  const adb = own(texts.adb, steps.adb)
  const dlna = { ...dav('DLNA', steps.dlna(server)), warning: texts.dlnaWarning }
  const apple: [Way, ...Way[]] = [
    jellyfin('Swiftfin', steps.install.apple('Swiftfin')),
    {
      app: 'Infuse',
      path: '/jellyfin',
      login: 'password',
      steps: steps.infuse('Jellyfin', '/jellyfin', server),
      note: texts.otherApp,
    },
    dav(texts.infuseDav, steps.infuse('WebDAV', '/dav/', server)),
  ]
  const rclone = dav('rclone', steps.rclone(server))

  const ways: Record<Device, [Way, ...Way[]]> = {
    androidTV: [
      own('TelePlay', steps.androidTV),
      adb,
      jellyfin('Jellyfin', steps.install.googlePlay('Jellyfin for Android TV')),
    ],
    fireTV: [
      own('TelePlay', steps.fireTV),
      adb,
      jellyfin('Jellyfin', steps.install.amazon('Jellyfin')),
    ],
    androidPhone: [
      { ...own('TelePlay', steps.androidPhone), note: undefined },
      jellyfin('Findroid', steps.install.googlePlay('Findroid')),
    ],
    appleTV: apple,
    iPhone: [...apple, browser],
    roku: [jellyfin('Jellyfin', steps.install.roku('Jellyfin')), dlna],
    samsung: [jellyfin('Jellyfin', steps.installOnSamsung), browser, dlna],
    lg: [{ ...browser, note: texts.noAppForLG }, dlna],
    kodi: [dav('Kodi', steps.kodi(server))],
    windows: [
      dav('rclone', steps.rcloneOnWindows(server)),
      { ...dav(texts.explorer, steps.explorer), warning: texts.explorerWarning },
    ],
    mac: [dav('Finder', steps.finder), rclone],
    linux: [dav(texts.fileManager, steps.linux(server)), rclone],
    other: [dlna, browser],
  }
  return ways[device]
}
