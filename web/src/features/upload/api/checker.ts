import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { formatSize } from '@/lib/format'
import { call } from '@/lib/http'
import { uploadTexts as texts } from '@/lib/texts/upload'
import { fingerprintOf } from '../core/fingerprint'
import { hashOf } from '../core/hash'
import { isActive, isOutdatedBy, isUnfinished, type Upload } from '../core/upload'
import { check, type Finding } from './check'
import { drop, QUICK } from './requests'
import { Retries } from './retries'

/** So many files are read before the server is asked about them. The first uploads wait for that. */
const BATCH = 100

export const needsCheck = ({ state, checked }: Upload) => state === 'waiting' && !checked

/** The list of uploads. */
interface List {
  rows: () => Upload[]
  cancel: (uploads: Upload[]) => void
  /** Is called after rows have changed. */
  update: () => void
  onWait: (uploads: Upload[], why: unknown) => void
}

/** Reads the fingerprints of the chosen files, and finds out which of them must be sent. */
export class Checker {
  private batch: Upload[] = []
  private readonly retries: Retries

  constructor(
    private readonly list: List,
    private readonly signal: AbortSignal,
  ) {
    this.retries = new Retries(signal, (why) => list.onWait(this.batch, why))
  }

  /** Returns when no file needs a check, or the signal has ended. */
  async run(): Promise<void> {
    const { signal } = this
    let server: Schemas['Uploads'] | undefined
    while (!signal.aborted) {
      const waiting = this.list.rows().filter(needsCheck)
      const folder = waiting[0]?.target.folder
      if (folder === undefined) return
      this.batch = waiting.filter(({ target }) => target.folder === folder).slice(0, BATCH)
      try {
        server ??= await this.retries.of(() => call('GET /api/uploads', { signal, within: QUICK }))
        await this.read(server)
        this.joinEarlier()
        await this.cancelOutdated()
        await this.ask(this.batch.filter(needsCheck))
      } catch (error) {
        if (this.signal.aborted) return
        for (const upload of this.batch.filter(needsCheck))
          Object.assign(upload, { state: 'failed', note: errorLine(error) })
      }
      this.list.update()
    }
  }

  private async read({ max_size, uploads }: Schemas['Uploads']): Promise<void> {
    for (const upload of this.batch) {
      const { file, target } = upload
      const { name, size } = target
      const refuse = (note: string) => Object.assign(upload, { state: 'refused', note })
      // Earlier versions of the app took the date as the fingerprint.
      const fingerprint = String(file?.lastModified)
      const old = uploads.find(
        (one) =>
          one.fingerprint === fingerprint && one.file_size === size && one.file_name === name,
      )
      if (file === undefined) refuse(texts.unreadable)
      else if (size === 0) refuse(texts.empty)
      else if (size > max_size) refuse(texts.tooLarge(formatSize(size), formatSize(max_size)))
      else if (old && !this.hasLookalike(upload)) {
        upload.target = { folder: old.folder_id, name, size, fingerprint }
        upload.checked = true
      } else
        await fingerprintOf(file).then(
          (fingerprint) => (target.fingerprint = fingerprint),
          () => refuse(texts.unreadable),
        )
      this.signal.throwIfAborted()
    }
  }

  /** Reports whether a file from another path has the same name, size and date. */
  private hasLookalike({ origin, target, file }: Upload): boolean {
    return this.list
      .rows()
      .some(
        (one) =>
          one.origin !== origin &&
          one.target.name === target.name &&
          one.target.size === target.size &&
          one.file?.lastModified === file?.lastModified,
      )
  }

  /** Lets an unfinished row continue if its file is chosen again, and drops the new row. */
  private joinEarlier(): void {
    const fingerprints = new Set(this.batch.map(({ target }) => target.fingerprint))
    const rows = this.list
      .rows()
      .filter((one) => fingerprints.has(one.target.fingerprint) && isUnfinished(one))
    const chosenAgain = new Set(
      this.list
        .rows()
        .filter(needsCheck)
        .map(({ origin }) => origin),
    )
    const joined = this.batch.filter(isActive).filter((upload) => {
      const { fingerprint, size, source, name } = upload.target
      const same = rows.filter(
        (one) =>
          one.key < upload.key &&
          one.target.fingerprint === fingerprint &&
          one.target.size === size &&
          !isOutdatedBy(one, upload),
      )
      // A single file may be chosen in another folder, and iOS may give it another name.
      const earlier =
        same.find(({ origin }) => origin === upload.origin) ??
        same.find(
          ({ state, origin }) =>
            state === 'interrupted' && source === name && !chosenAgain.has(origin),
        )
      if (earlier && earlier.state !== 'sending') {
        earlier.file = upload.file
        if (earlier.state !== 'changed')
          Object.assign(earlier, { state: 'waiting', note: undefined })
      }
      return earlier !== undefined
    })
    this.batch = this.batch.filter((upload) => !joined.includes(upload))
    this.list.cancel(joined)
  }

  /** Cancels the unfinished uploads of earlier versions of these files. */
  private async cancelOutdated(): Promise<void> {
    const chosen = new Map(this.batch.filter(isActive).map((one) => [one.origin, one]))
    const outdated = this.list.rows().filter((one) => {
      const later = chosen.get(one.origin)
      if (later === undefined || later.key <= one.key || !isUnfinished(one)) return false
      const looksSame =
        one.target.fingerprint === later.target.fingerprint && one.target.size === later.target.size
      return one.state === 'interrupted' || (looksSame && isOutdatedBy(one, later))
    })
    this.list.cancel(outdated)
    // Until the server has dropped such an upload, it would continue it with the new version's bytes.
    for (const { id } of outdated)
      if (id !== undefined) await this.retries.of(() => drop(id, this.signal))
  }

  private async ask(uploads: Upload[]): Promise<void> {
    const targets = uploads.map(({ target }) => target)
    const findings = await this.retries.of(() => check(targets, this.signal))
    const toCompare = []
    for (const [i, upload] of uploads.entries()) {
      const finding = findings[i] ?? { state: 'new' }
      if (needsHash(finding) && upload.target.hash === undefined) toCompare.push(upload)
      else Object.assign(upload, { checked: true, note: undefined }, changeFor(finding))
    }
    if (toCompare.length > 0) await this.compareInFull(toCompare)
  }

  /** Asks again with the hashes of files that have a new date. */
  private async compareInFull(uploads: Upload[]): Promise<void> {
    this.list.update()
    for (const upload of uploads) {
      try {
        if (upload.file) upload.target.hash = await hashOf(upload.file, this.signal)
      } catch {
        this.signal.throwIfAborted()
        Object.assign(upload, { state: 'refused', note: texts.unreadable })
      }
    }
    await this.ask(uploads.filter(({ target }) => target.hash !== undefined))
  }
}

function changeFor(finding: Finding): Partial<Upload> {
  if (finding instanceof Error) return { state: 'refused', note: errorLine(finding) }
  if (finding.state === 'new') return {}
  if (finding.state === 'present' && finding.unsafe) return { state: 'unsafe' }
  return finding.doubt ? doubted(finding.doubt) : { state: finding.state, stays: finding.stays }
}

const needsHash = (finding: Finding) => !(finding instanceof Error) && finding.needs_hash

/** Returns the change of a row that lets the person decide about a doubt. */
export const doubted = (doubt: Schemas['Doubt']): Partial<Upload> => ({
  state: 'changed',
  doubt,
  note: texts.doubts[doubt],
})
