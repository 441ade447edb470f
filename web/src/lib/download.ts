import { call, probe } from './http'
import type { MediaFile } from './media-file'
import { nodes } from './nodes'

/**
 * Downloads a file after the server has sent its first byte, because an error would replace the
 * page. The URL has a ticket: the browser may continue the download when the tab is closed and no
 * page renews the cookies.
 */
export async function download({ id, download_url }: MediaFile): Promise<void> {
  const body = { purpose: 'download' as const }
  const { ticket } = await call('POST /api/files/{id}/ticket', { path: { id }, body })
  const path = `${download_url}?ticket=${ticket}`
  await probe(path)
  const link = document.createElement('a')
  link.href = nodes.here + path
  link.download = ''
  link.click()
}
