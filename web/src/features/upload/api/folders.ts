import { call } from '@/lib/http'

const comparable = (name: string) => name.normalize().trim().replace(/\s+/g, ' ').toLowerCase()

/** Finds or makes the folders of files that were dropped together, each only once. */
export class FolderMaker {
  private readonly known = new Map<string, Promise<number>>()

  constructor(private readonly root: number) {}

  /** Returns the folder at the end of a path of names. */
  folderAt(path: string[]): Promise<number> {
    const [name, key] = [path.at(-1), path.map(comparable).join('/')]
    if (name === undefined) return Promise.resolve(this.root)
    const folder =
      this.known.get(key) ??
      this.folderAt(path.slice(0, -1)).then((parent) => findOrMake(parent, name))
    this.known.set(key, folder)
    folder.catch(() => this.known.delete(key))
    return folder
  }
}

async function findOrMake(parent_id: number, name: string): Promise<number> {
  const there = await call('GET /api/folders', { query: { parent_id, name, limit: 100 } })
  // The list also has similar names, and in the root the folders that others share.
  const found = there.find(
    (folder) =>
      comparable(folder.name) === comparable(name) &&
      (parent_id !== 0 || folder.access === 'owner'),
  )
  return (found ?? (await call('POST /api/folders', { body: { name, parent_id } }))).id
}
