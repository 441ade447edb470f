import type { QueryClient } from '@tanstack/react-query'
import { createContext, use } from 'react'
import { copyAndSay } from '@/components/ui/copy'
import { copyStreamLink, playInVLC } from '@/components/ui/external-player'
import type { Anchor } from '@/components/ui/menu-panel'
import { runToast, toast, toastError, toasts } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import { ApiError, isTransient } from '@/lib/api-error'
import { download } from '@/lib/download'
import { errorLine } from '@/lib/error-words'
import { savePlaylist } from '@/lib/external-player'
import { foldersQuery } from '@/lib/folders'
import { formatSize } from '@/lib/format'
import { addKeep, type Keep, type Keepable, keepsHereOf, keepsQuery, ownSite } from '@/lib/keeps'
import { type Folder, isLastCopy, type MediaFile } from '@/lib/media-file'
import { sendFilesAgain } from '@/lib/storage'
import { Store } from '@/lib/store'
import { keepTexts } from '@/lib/texts/keeps'
import { externalTexts } from '@/lib/texts/player'
import { sendAgainTexts } from '@/lib/texts/storage'
import { toastTexts } from '@/lib/texts/toasts'
import type { What } from '@/lib/texts/values'
import { applyChange } from '../../api/changes'
import { downloadAll } from '../../api/download-all'
import { knownFolders } from '../../api/folders'
import { removeKeep } from '../../api/keeps'
import { markFavouriteWorks } from '../../api/lists'
import { readWorks } from '../../api/read-works'
import { trashDaysQuery } from '../../api/trash'
import { workQuery } from '../../api/works'
import type { Change, Changed } from '../../core/change'
import type { Actions, List, Situation } from '../../core/command'
import { type Entry, fileOf, isReceived, type Item, type Offer, workEntry } from '../../core/item'
import { keepableIn, keepName } from '../../core/keeps'
import { seriesOrAlbumOf } from '../../core/lists'
import { itemsToMove } from '../../core/move-works'
import type { Question } from '../../core/question'
import { describe, idsOf, onlyFile, onlyItem, originOf, type Target } from '../../core/target'
import { folderById } from '../../core/tree'
import { MAIN_ROLES, titleOfWork, withRole, type WorkDetails } from '../../core/work'
import type { ScreenItems } from './menu-items'

/** What the library needs of the player. */
export interface MusicPlayer {
  /** Replaces the queue. Without `at`, the songs are shuffled. `start` is a second of the first one to play. */
  playSongs: (songs: MediaFile[], at?: number, start?: number) => void
  /** Plays films and songs one after the other, from the place `at`. */
  playList: (files: MediaFile[], at: number) => void
  addSongs: (songs: MediaFile[], where: 'next' | 'last') => boolean
}

/** Does what people ask for on any screen of the library, and knows which dialog or menu is open. */
export class Tools implements Actions {
  readonly question = new Store<Question | undefined>(undefined)
  readonly menu = new Store<
    { situation: Situation; anchor: Anchor; added?: ScreenItems } | undefined
  >(undefined)
  readonly dragged = new Store<{ target: Target; byKeys: boolean } | undefined>(undefined)
  readonly list = new Store<List | undefined>(undefined)
  /** The entries of the cards that are on the screen. */
  readonly cards = new WeakMap<Element, Entry>()
  /** The newest change that can be undone, while it is on its way; and whether it is to be undone. */
  private unanswered?: { undo: boolean }

  constructor(
    private readonly client: QueryClient,
    readonly me: number,
    readonly watchOnly: boolean,
    readonly go: (address: string) => void,
    readonly music: MusicPlayer,
  ) {}

  get folders(): Folder[] {
    return knownFolders(this.client)
  }

  /** Returns the situation of a press on a card: it counts for the selection if the card is in it. */
  situationAt(entry: Entry): Situation & { target: Target } {
    const list = this.list.get()
    const selection = list?.isSelected(entry) ? list.selection : undefined
    return { ...this.situation(), entry, target: selection ?? this.targetOf(entry) }
  }

  /** Returns the situation of a key: it counts for the selection, or else for the focused card. */
  situation(): Situation {
    const list = this.list.get()
    const card = document.activeElement?.closest('li')
    const entry = card ? this.cards.get(card) : undefined
    const undoable = toasts.get().filter((one) => one.action)
    const last = undoable.at(-1)
    const { unanswered } = this
    const keeps = this.client.getQueryData(keepsQuery.queryKey)?.keeps ?? []
    return {
      actions: this,
      me: this.me,
      watchOnly: this.watchOnly,
      keeps: keepsHereOf(this.me, keeps),
      entry,
      target: list?.selecting ? undefined : (list?.selection ?? (entry && this.targetOf(entry))),
      list,
      folder: folderById(this.folders, list?.folder),
      undo: unanswered ? () => (unanswered.undo = true) : last && (() => runToast(last)),
    }
  }

  private targetOf(entry: Entry): Target {
    return { items: [entry.item], unloaded: [], folder: this.list.get()?.folder }
  }

  readonly ask = (question: Question | undefined): void => this.question.set(question)

  readonly focusSearch = (): void => {
    const field = document.querySelector<HTMLInputElement>('[role=search] input')
    // In the TV layout only the search screen has the field.
    if (field === null) this.go(paths.search)
    field?.focus()
    field?.select()
  }

  /** Makes a change. Then it says so if `done` is given, or it says why the change has failed. */
  change(
    change: Change,
    done?: string | ((changed: Changed) => string),
    undo?: (changed: Changed) => Change,
  ): void {
    const asked = { undo: false }
    if (undo) this.unanswered = asked
    applyChange(this.client, change)
      .finally(() => this.answered(asked))
      .then((changed) => {
        const action = undo && this.undoBy(undo(changed))
        if (asked.undo) action?.run()
        else if (done !== undefined)
          toast({ text: typeof done === 'string' ? done : done(changed), action })
      }, toastError)
  }

  private answered(asked: { undo: boolean }): void {
    if (this.unanswered === asked) this.unanswered = undefined
  }

  /** If the server does not answer, the message about that offers Undo again. */
  private undoBy(change: Change): { label: string; run: () => void } {
    const failed = (error: unknown) => {
      const action = isTransient(error) ? this.undoBy(change) : undefined
      toast({ text: errorLine(error), failure: true, action })
    }
    const done = ({ missing, folders }: Changed) => {
      if (missing.length > 0 || folders.length < change.folders.length)
        toast({ text: toastTexts.partlyBack, failure: true })
    }
    return {
      label: toastTexts.undo,
      run: () => void applyChange(this.client, change).then(done, failed),
    }
  }

  askWhereTo(target: Target): void {
    this.withMovables(target, (all) => this.ask({ ask: 'move', target: all }))
  }

  /** Calls `run` with the files and folders that move with the cards. */
  withMovables(cards: Target, run: (target: Target) => void): void {
    this.withWorks(cards, async (works, target) => {
      const ids = works.flatMap(({ files }) => files.map((file) => file.folder_id))
      const folders = works.length > 0 ? await this.client.query(foldersQuery(ids)) : []
      const items: Item[] = target.items.filter((item) => item.type !== 'work')
      for (const work of works) {
        const own = itemsToMove(work, folders)
        if (own === undefined) {
          toast({ text: toastTexts.needsItsFolders(titleOfWork(work)) })
          return
        }
        items.push(...own)
      }
      run({ ...target, items })
    })
  }

  /** Moves the target. It asks first if the folder is another person's, because that is final. */
  move(target: Target, to: number, confirmed = false): void {
    const folder = folderById(this.folders, to)
    const foreign = folder !== undefined && folder.access !== 'owner'
    this.ask(foreign && !confirmed ? { ask: 'give', target, to: folder } : undefined)
    if (foreign && !confirmed) return
    const origin = foreign ? undefined : originOf(target)
    this.list.get()?.selectNone()
    this.change(
      { do: 'move', to, ...idsOf(target) },
      ({ missing, folders }) => {
        const what = describe(target, missing, folders)
        return folder ? toastTexts.moved(what, folder.name) : toastTexts.movedToTop(what)
      },
      origin === undefined ? undefined : (moved) => ({ do: 'move', to: origin, ...moved }),
    )
  }

  /** Deletes one file at once if it can be restored and is no last copy. For anything else it asks first. */
  remove(cards: Target): void {
    const days = this.client.getQueryData(trashDaysQuery.queryKey) ?? 0
    this.withWorks(cards, (_, target) => {
      const file = onlyFile(target)
      if (target.unloaded.length === 0 && target.items.every(isReceived))
        this.trash(target, toastTexts.left, true)
      else if (file && !isLastCopy(file) && days > 0) this.removeConfirmed(target, days)
      else this.ask({ ask: 'delete', target: cards })
    })
  }

  removeConfirmed(target: Target, trashDays: number): void {
    this.trash(target, trashDays > 0 ? toastTexts.trashed : toastTexts.deleted, trashDays > 0)
  }

  private trash(target: Target, done: (what: What) => string, restorable: boolean): void {
    this.list.get()?.selectNone()
    // The folder that a person has open stays.
    const withFolders = !target.folder
    this.change(
      { do: 'delete', survivors: target.survivors, withFolders, ...idsOf(target) },
      ({ missing, folders }) => done(describe(target, missing, folders)),
      restorable ? (deleted) => ({ do: 'restore', ...deleted }) : undefined,
    )
  }

  mark(target: Target, marks: { favorite?: boolean; watched?: boolean }): void {
    // A mark may take the files out of a filtered list.
    this.list.get()?.selectNone()
    // A series or an album is a favourite itself, and its files are not.
    const { favorite } = marks
    const items = target.items
      .filter((item) => favorite === undefined || !seriesOrAlbumOf(item))
      .map((item) => (item.type === 'folder' && item.film ? workEntry(item.film).item : item))
      // Versions share their marks, so only the parts of a title must be read.
      .map((item) =>
        item.type === 'file' && !item.file.work?.part ? { ...item, whole: false } : item,
      )
    const works = target.items.flatMap((item) => seriesOrAlbumOf(item)?.id ?? [])
    if (favorite !== undefined && works.length > 0)
      markFavouriteWorks(this.client, works, favorite).catch(toastError)
    if (items.length + target.unloaded.length > 0)
      this.withFiles({ ...target, items }, (all) =>
        this.change({ do: 'mark', ...marks, ...idsOf(all) }),
      )
  }

  /** Calls `run` with the target, to which the files of its works are added. */
  private withFiles(cards: Target, run: (target: Target) => void): void {
    this.withWorks(cards, (works, target) => {
      const ids = works.flatMap(({ files }) => withRole(files, ...MAIN_ROLES).map(({ id }) => id))
      run({ ...target, files: ids })
    })
  }

  /** Calls `run` with what the cards stand for, and with the works among that; at once if nothing must be read. */
  private withWorks(cards: Target, run: (works: WorkDetails[], target: Target) => unknown): void {
    const read = readWorks(this.client, cards)
    if (read === undefined) run([], cards)
    else {
      // Undo now means this command, and not the change before it.
      const asked = { undo: false }
      this.unanswered = asked
      read
        .finally(() => this.answered(asked))
        .then(({ works, target }) => asked.undo || run(works, target))
        .catch(toastError)
    }
  }

  withWork(id: number, run: (work: WorkDetails) => void): void {
    this.client.query(workQuery(id)).then(run, toastError)
  }

  dismiss({ id, label, last_pos }: MediaFile, offer: Offer): void {
    const started = offer === 'started'
    this.change(
      { do: 'dismiss', files: [id], folders: [] },
      toastTexts[started ? 'positionForgotten' : 'nextDismissed'](label),
      started ? (ids) => ({ do: 'set-position', position: last_pos ?? 0, ...ids }) : undefined,
    )
  }

  copyLink(address: string): void {
    void copyAndSay(location.origin + address, toastTexts.copied)
  }

  download(target: Target): void {
    const item = onlyItem(target)
    const file = item?.type === 'folder' ? undefined : item && fileOf(item)
    // A film in several parts becomes an archive.
    const isFilm = item?.type === 'work' || (item?.type === 'file' && item.whole)
    if (file && !(isFilm && file.work?.role === 'part')) download(file).catch(toastError)
    else this.withFiles(target, (all) => void downloadAll(all, this.folders).catch(toastError))
  }

  /** Keeps something at home. With several houses it first asks where. */
  keep(wanted: Keepable, name: string): void {
    ownSite(this.client).then((site) => {
      if (site === undefined) this.keepAt(undefined, wanted, name)
      else this.ask({ ask: 'house', site, wanted, what: name })
    }, toastError)
  }

  /** Without a site, all houses keep it. If it does not fit, a dialog says so with the figures. */
  keepAt(site: string | undefined, wanted: Keepable, name: string): void {
    addKeep(this.client, { ...wanted, site }).then(
      ({ size }) => toast({ text: keepTexts.started(name, formatSize(size)) }),
      (error: unknown) =>
        error instanceof ApiError && error.code === 'no_room'
          ? this.ask({ ask: 'no-room', what: name, reason: error.detail })
          : toastError(error),
    )
  }

  sendAgain(files: MediaFile[], name: string): void {
    const text = sendAgainTexts.started(name)
    sendFilesAgain(files).then(() => toast({ text }), toastError)
  }

  /** Asks first if the keep has last copies. It reads the keep again, because the screen may be older than a loss. */
  stopKeeping(shown: Keep): void {
    this.client.query({ ...keepsQuery, staleTime: 0 }).then(({ keeps }) => {
      const keep = keeps.find(({ id }) => id === shown.id) ?? shown
      if (keep.last_copies) this.ask({ ask: 'stop-keeping', keep })
      else this.stopKeepingConfirmed(keep)
    }, toastError)
  }

  stopKeepingConfirmed(keep: Keep): void {
    const name = keepName(keep)
    // The list of another profile comes without its id.
    const own = keep.user_id === this.me && (keep.kind !== 'list' || keep.list_id !== undefined)
    const undo = {
      label: toastTexts.undo,
      run: () => this.keepAt(keep.site, keepableIn(keep), name),
    }
    removeKeep(this.client, keep.id).then(
      () =>
        toast({
          text: keepTexts.stopped(name),
          action: own ? undo : undefined,
        }),
      toastError,
    )
  }

  playSongs(songs: MediaFile[]): void {
    this.music.playSongs(songs, 0)
  }

  queue(songs: MediaFile[], where: 'next' | 'last'): void {
    if (!this.music.addSongs(songs, where)) return
    this.list.get()?.selectNone()
    toast({ text: toastTexts.queued(songs.length) })
  }

  /** A folder becomes a playlist with its films and songs. */
  openInVLC(item: Item): void {
    if (item.type === 'file') playInVLC(item.file)
    else if (item.type === 'folder')
      savePlaylist(
        `/api/folders/${item.folder.id}/playlist.m3u?recursive=1`,
        item.folder.name,
      ).then(() => toast({ text: externalTexts.playlistSaved }), toastError)
  }

  readonly copyStreamLink = copyStreamLink
}

export const ToolsContext = createContext<Tools | undefined>(undefined)

export function useTools(): Tools {
  const tools = use(ToolsContext)
  if (tools === undefined) throw new Error('this screen is outside LibraryTools')
  return tools
}
