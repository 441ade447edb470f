import { isLocal, type Page } from './server-address'

/** Returns the only origin without HTTPS that Stremio accepts, if the page is open on the server's own computer. */
export function localOrigin(page: Page) {
  return isLocal(page) ? `http://127.0.0.1:${page.port || '80'}` : undefined
}

export const addOnAddress = (origin: string, key: string) =>
  `${origin}/stremio/${key}/manifest.json`

/** Returns the link that opens Stremio. Its usual form stands for HTTPS, and loses a port. */
export function installLink(address: string) {
  const { protocol, port, host, pathname } = new URL(address)
  return protocol === 'https:' && port === ''
    ? `stremio://${host}${pathname}`
    : `stremio:///addons?addon=${encodeURIComponent(address)}`
}
