import { saveResponse } from './download'
import { call, read } from './http'
import { withoutMarks } from './language/isolate'
import type { MediaFile } from './media-file'

/** Returns an address at which any player can read a file for some hours, without a login. */
export async function streamLink({ id }: MediaFile): Promise<string> {
  const body = { purpose: 'cast' as const }
  return (await call('POST /api/files/{id}/ticket', { path: { id }, body })).urls[0] ?? ''
}

/** Returns a function that makes the address which starts VLC. Only phones and tablets have one. */
export function vlcAddress(userAgent: string, touchPoints: number) {
  if (/iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && touchPoints > 1))
    return (link: string) =>
      `vlc-x-callback://x-callback-url/stream?url=${encodeURIComponent(link)}`
  if (userAgent.includes('Android'))
    return (link: string, second: number) => {
      const [scheme = '', rest = ''] = link.split('://')
      return `intent://${rest}#Intent;scheme=${scheme};type=video/*;package=org.videolan.vlc;l.position=${second * 1000};end`
    }
  return undefined
}

/** Saves the playlist at a path of the API as a file. */
export async function savePlaylist(path: string, name: string): Promise<void> {
  await saveResponse(await read(path, AbortSignal.timeout(30_000)), `${withoutMarks(name)}.m3u`)
}
