/** A file that a person has chosen, with the names of the chosen folders above it. */
export interface Chosen {
  file: File
  path: string[]
}

/** So many files can be chosen at once. */
export const MOST_FILES = 10_000

/** Systems put these files into folders by themselves. */
const SYSTEM_FILE = /^(\.|thumbs\.db$|desktop\.ini$|@eaDir$|__MACOSX$)/i

export function fromInput(files: Iterable<File>): Chosen[] {
  return [...files]
    .map((file) => ({ file, path: file.webkitRelativePath.split('/').slice(0, -1) }))
    .filter(
      ({ file, path }) =>
        path.length === 0 || ![...path.slice(1), file.name].some((name) => SYSTEM_FILE.test(name)),
    )
}

/** Returns the dropped files and those in the dropped folders; at most one more than MOST_FILES. */
export async function fromDrop({ items, files }: DataTransfer): Promise<Chosen[]> {
  // The entries can only be asked for during the event.
  const entries = Array.from(items, (item) => item.webkitGetAsEntry()).filter(
    (entry) => entry !== null,
  )
  if (entries.length === 0) return fromInput(files)
  const chosen: Chosen[] = []

  async function add(entry: FileSystemEntry, path: string[]) {
    if (chosen.length > MOST_FILES || (path.length > 0 && SYSTEM_FILE.test(entry.name))) return
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) =>
        (entry as FileSystemFileEntry).file(resolve, reject),
      )
      chosen.push({ file, path })
      return
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader()
    for (;;) {
      const more = await new Promise<FileSystemEntry[]>((resolve, reject) =>
        reader.readEntries(resolve, reject),
      )
      if (more.length === 0) return
      for (const inner of more) await add(inner, [...path, entry.name])
    }
  }
  for (const entry of entries) await add(entry, [])
  return chosen
}
