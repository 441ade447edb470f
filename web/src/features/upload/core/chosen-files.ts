/** A file that a person has chosen. */
export interface Chosen {
  /** The names of the chosen folders above it, and its own. */
  path: string[]
  /** Missing if the file, or a folder with this path, cannot be read. */
  file?: File
}

/** So many files can be chosen at once. */
export const MOST_FILES = 10_000

/** Systems make these files and folders by themselves. Safari keeps a download in a folder. */
const SYSTEM_NAME = [
  /^(\.|~\$|(eh)?thumbs(_vista)?\.db$)/i,
  /^(desktop\.ini|\$recycle\.bin|system volume information|lost\+found)$/i,
  /^(__MACOSX|Icon\r|network trash folder|.*\.\w{3}\.download)$/i,
  /^(@eaDir|[#@]recycle|#snapshot|@recently-snapshot)$/i,
]
const UNFINISHED_FILE =
  /\.(part|partial~?|backup~|filepart|crdownload|download|opdownload|!qb|!ut|!sync|bc!|aria2|ytdl|rclonetmp|tmp)$/i
const UNFINISHED_FOLDER = /^(_(unpack|failed)_.*|_unpack|__admin__)$/i

/** Reports whether a file marks its folder as one that media servers leave out. */
const isMarker = (file: File) => file.name === '.ignore' && file.size === 0

/** Reports whether something in a chosen folder is left out. */
function isLeftOut(name: string, isFile: boolean): boolean {
  return (
    SYSTEM_NAME.some((one) => one.test(name)) ||
    (isFile ? UNFINISHED_FILE : UNFINISHED_FOLDER).test(name)
  )
}

export function fromInput(files: Iterable<File>): Chosen[] {
  const all = [...files]
  const ignored = all
    .filter((file) => isMarker(file) && file.webkitRelativePath)
    .map(({ name, webkitRelativePath }) => webkitRelativePath.slice(0, -name.length))
  return all
    .filter((file) => !ignored.some((folder) => file.webkitRelativePath.startsWith(folder)))
    .map((file) => ({ file, path: (file.webkitRelativePath || file.name).split('/') }))
    .filter(({ path }) => !path.some((name, i) => i > 0 && isLeftOut(name, i === path.length - 1)))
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
    if (chosen.length > MOST_FILES) return
    try {
      if (entry.isFile) chosen.push({ path, file: await fileOf(entry as FileSystemFileEntry) })
      else
        for (const inner of await unlessIgnored(await entriesOf(entry as FileSystemDirectoryEntry)))
          if (!isLeftOut(inner.name, inner.isFile)) await add(inner, [...path, inner.name])
    } catch {
      chosen.push({ path })
    }
  }
  for (const entry of entries) await add(entry, [entry.name])
  return chosen
}

const fileOf = (entry: FileSystemFileEntry) =>
  new Promise<File>((resolve, reject) => entry.file(resolve, reject))

/** Returns the entries of a folder, or none if one of them is a marker. */
async function unlessIgnored(entries: FileSystemEntry[]): Promise<FileSystemEntry[]> {
  const marker = entries.find(({ name, isFile }) => isFile && name === '.ignore')
  return marker && isMarker(await fileOf(marker as FileSystemFileEntry)) ? [] : entries
}

async function entriesOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const entries: FileSystemEntry[] = []
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    )
    if (more.length === 0) return entries
    entries.push(...more)
  }
}
