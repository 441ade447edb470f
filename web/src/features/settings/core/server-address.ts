/** The address at which the page is open. */
export type Page = Pick<URL, 'hostname' | 'origin' | 'port' | 'protocol'>

/** Reports whether only this computer can reach the address. */
export const isLocal = ({ hostname }: Page) =>
  /^(localhost|.*\.localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname)

/** The link that opens this server in the Android app. There is none if other devices cannot reach the address. */
export function androidLink(page: Page) {
  return isLocal(page) ? undefined : `teleplay://server?address=${encodeURIComponent(page.origin)}`
}

/** Returns the parts of the address, for apps that have a field for each. */
export function partsOf({ hostname, origin, port, protocol }: Page) {
  const secure = protocol === 'https:'
  return { origin, secure, host: hostname, port: port || (secure ? '443' : '80') }
}
