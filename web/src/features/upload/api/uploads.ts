import { toast } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { errorLine, errorWords } from '@/lib/error-words'
import { formatSize } from '@/lib/format'
import { call } from '@/lib/http'
import { running } from '@/lib/running'
import { onLogout } from '@/lib/session'
import { Store } from '@/lib/store'
import { uploadTexts as texts } from '@/lib/texts/upload'
import { type Chosen, MOST_FILES } from '../core/chosen-files'
import { FolderMaker } from './folders'
import { fingerprintOf, sendFile } from './tus'

export interface Upload {
  /** The same for the same file in the same place. */
  key: string
  name: string
  size: number
  fingerprint: string
  sent: number
  /** interrupted: an earlier page has begun it, so its file must be chosen again. refused: it cannot succeed. */
  state: 'waiting' | 'sending' | 'paused' | 'failed' | 'done' | 'interrupted' | 'refused'
  /** Why it has failed, or why it waits. */
  note?: string
  /** Another page has begun it, and may still send it. */
  earlier?: boolean
  /** Its id at the node. */
  id?: number
  folder: () => Promise<number>
  file?: File
}

const AT_ONCE = 2
/** The speed is that of the last so many ms. */
const SPEED_OVER = 5_000

export const isActive = ({ state }: Upload) => state === 'waiting' || state === 'sending'

/** Sends files, a few at a time, whichever screen is open. */
class Uploads {
  readonly all = new Store<Upload[]>([])

  private maxSize = Infinity
  private readonly senders = new Map<string, AbortController>()
  private pieces: { at: number; bytes: number }[] = []
  private knowsServer = false

  /** Takes the limit and the unfinished uploads from the node, once for each login. */
  know({ max_size, uploads }: Schemas['Uploads']): void {
    if (this.knowsServer) return
    this.knowsServer = true
    this.maxSize = max_size
    const earlier = uploads
      .filter(({ id }) => !this.all.get().some((one) => one.id === id))
      .map(({ id, file_name, file_size, fingerprint, offset, folder_id }): Upload => ({
        ...{ id, fingerprint, key: String(id), name: file_name, size: file_size, sent: offset },
        state: 'interrupted',
        earlier: true,
        folder: () => Promise.resolve(folder_id),
      }))
    this.set([...this.all.get(), ...earlier])
  }

  /** Adds files for a folder. A file whose upload was interrupted continues in the folder that it had. */
  add(chosen: Chosen[], folder: number): void {
    if (chosen.length === 0 || chosen.length > MOST_FILES) {
      toast({
        text: chosen.length === 0 ? texts.noFiles : texts.tooMany(MOST_FILES),
        failure: true,
      })
      return
    }
    const folders = new FolderMaker(folder)
    const before = this.all.get()
    const byKey = new Map(
      (before.some(isActive) ? before : before.filter(({ state }) => state !== 'done')).map(
        (one) => [one.key, one],
      ),
    )
    const interrupted = new Set(before.filter(({ state, earlier }) => earlier && state !== 'done'))
    for (const { file, path } of chosen) {
      const { name, size } = file
      const fingerprint = fingerprintOf(file)
      const earlier = [...interrupted].find(
        (one) =>
          one.size === size &&
          one.fingerprint === fingerprint &&
          one.name.normalize() === name.normalize(),
      )
      if (earlier) interrupted.delete(earlier)
      const key = earlier?.key ?? JSON.stringify([folder, path, name, size, fingerprint])
      if (this.senders.has(key)) continue
      const note =
        size === 0
          ? texts.empty
          : size > this.maxSize
            ? texts.tooLarge(formatSize(size), Math.floor(this.maxSize / 2 ** 20))
            : undefined
      byKey.set(key, {
        ...{ key, name, size, fingerprint, sent: 0 },
        ...byKey.get(key),
        folder: earlier?.folder ?? (() => folders.folderAt(path)),
        file,
        note,
        state: note ? 'refused' : 'waiting',
      })
    }
    this.set([...byKey.values()])
  }

  pause(uploads: Upload[]): void {
    this.change(uploads.filter(isActive), { state: 'paused', note: undefined })
  }

  resume(uploads: Upload[]): void {
    this.change(
      uploads.filter(({ state }) => state === 'paused' || state === 'failed'),
      { state: 'waiting', note: undefined },
    )
  }

  /** Takes uploads off the list, and cancels those that this page has not finished. */
  remove(uploads: Upload[]): void {
    const keys = new Set(uploads.map(({ key }) => key))
    this.set(this.all.get().filter(({ key }) => !keys.has(key)))
    for (const { id, state } of uploads)
      if (id !== undefined && state !== 'done' && state !== 'interrupted')
        call('DELETE /api/uploads/{id}', { path: { id } }).catch(() => undefined) // it expires anyway
  }

  /** Bytes per second; 0 = not known. */
  speed(now: number): number {
    const [first, ...later] = this.pieces.filter(({ at }) => now - at < SPEED_OVER)
    const took = (later.at(-1)?.at ?? 0) - (first?.at ?? 0)
    return took > 0 ? (1_000 * later.reduce((sum, { bytes }) => sum + bytes, 0)) / took : 0
  }

  forget(): void {
    this.knowsServer = false
    this.set([])
  }

  private change(uploads: Pick<Upload, 'key'>[], change: Partial<Upload>): void {
    const keys = new Set(uploads.map(({ key }) => key))
    this.set(this.all.get().map((one) => (keys.has(one.key) ? { ...one, ...change } : one)))
  }

  /** Stores the list, stops what is no longer to be sent, and starts what is next. */
  private set(uploads: Upload[]): void {
    for (const [key, sender] of this.senders)
      if (!uploads.some((one) => one.key === key && one.state === 'sending')) {
        sender.abort()
        this.senders.delete(key)
      }
    const next = uploads
      .filter(({ state }) => state === 'waiting')
      .slice(0, AT_ONCE - this.senders.size)
    this.all.set(uploads.map((one) => (next.includes(one) ? { ...one, state: 'sending' } : one)))
    for (const upload of next) this.send(upload)
    if (uploads.some(({ file, state }) => file && state !== 'done' && state !== 'refused'))
      running.add('uploads')
    else running.delete('uploads')
  }

  private send(upload: Upload): void {
    const { file, folder, key } = upload
    if (file === undefined) return
    const sender = new AbortController()
    const { signal } = sender
    this.senders.set(key, sender)
    const report = (change: Partial<Upload>) => {
      if (!signal.aborted) this.change([upload], change)
    }
    let before = Infinity
    const onProgress = (id: number, sent: number) => {
      if (sent > before)
        this.pieces = [...this.pieces.slice(-500), { at: performance.now(), bytes: sent - before }]
      before = sent
      report({ id, sent, note: undefined })
    }
    const onWait = (why: unknown) => report({ note: texts.waits(errorWords(why).title) })
    sendFile(file, { signal, folder, onProgress, onWait }).then(
      () => report({ state: 'done', file: undefined }),
      (error: unknown) =>
        report({
          state: 'failed',
          note: error instanceof DOMException ? texts.unreadable : errorLine(error),
        }),
    )
  }
}

export const uploads = new Uploads()
onLogout(() => uploads.forget())
window.addEventListener('beforeunload', (event) => {
  if (!uploads.all.get().some(isActive)) return
  event.preventDefault()
  Object.assign(event, { returnValue: true }) // for Chrome before 119
})
