import { useQueryClient } from '@tanstack/react-query'
import { foldersKey } from '@/lib/folders'
import { call } from '@/lib/http'
import { refreshLibrary } from '@/lib/library-key'
import { useSave } from './use-save'

/** Makes a folder in another one; 0 = the root. */
export function useAddFolder(parent: number) {
  const client = useQueryClient()
  return useSave(async (name: string) => {
    const folder = await call('POST /api/folders', { body: { name, parent_id: parent } })
    // It may be on no page that a screen reads, and files are moved into it next.
    client.setQueryData([...foldersKey, 'added'], [folder])
    await refreshLibrary(client)
    return folder
  })
}
