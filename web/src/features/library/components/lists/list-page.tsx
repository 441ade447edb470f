import { hashKey, useQueryClient } from '@tanstack/react-query'
import {
  type ComponentProps,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useState,
} from 'react'
import { Page } from '@/components/ui/page'
import { isCueSheet } from '@/lib/media-file'
import { type FileQuery, shownList } from '@/lib/neighbours'
import { listTexts } from '@/lib/texts/library'
import { fold } from '@/lib/words'
import { fileIdsQuery, filesQuery, PAGE_SIZE } from '../../api/files'
import type { Entry } from '../../core/item'
import { isWall, type Look, type Shape } from '../../core/layout'
import { hasOneFilePerTitle } from '../../core/view'
import { useTools } from '../tools/tools'
import { CardList } from './card-list'
import { Loaded, type Source } from './loaded'
import type { Bar } from './section-bar'
import { SelectionBar } from './selection-bar'
import { pagesWith, readTitles, useFileEntries } from './use-file-entries'
import { useSelection } from './use-selection'
import { useView } from './use-view'

interface ListPageProps extends Pick<ComponentProps<'main'>, 'onClickCapture'> {
  name: string
  /** Draws what stands above the list. `count` is the number of items in words, once it is known. */
  header: (count: string, length: number) => ReactNode
  /** The queries that `leading` and `query` are made from. */
  sources: Source[]
  /** The cards before the files. Like `query`, it must stay the same object while it is unchanged. */
  leading: (Entry | undefined)[]
  query?: FileQuery
  /** The folder whose content this is. */
  folder?: number
  /** Names the part of `leading` that is shown. Another part starts without a selection. */
  part?: number | string
  words?: string[]
  shape?: Shape
  /** Given: `leading` has more cards, which this function reads when its end is near. */
  onMore?: () => void
  /** For a `leading` with cards that are not loaded: says which places are needed. */
  onPlaces?: (places: number[]) => void
  /** Returns the place of the first card of such a list whose folded title starts like this. */
  findUnloaded?: (start: string) => Promise<number | undefined>
  /** Reads the cards at some places of such a list, for a selection. Each has its place in the result. */
  readUnloaded?: (places: number[]) => Promise<(Entry | undefined)[]>
  bar?: Bar
  /** Stands in the place of a list without items. */
  empty: ReactNode
  /** Stands below the list. */
  footer?: ReactNode
}

/** A screen with one list: first the `leading` cards, then the files of a query. */
export function ListPage(props: ListPageProps) {
  const { name, header, sources, leading, query, folder, part, words, empty, onClickCapture } =
    props
  const { shape, onMore, onPlaces, findUnloaded, readUnloaded, bar } = props
  const chosen = useView().look
  const look: Look = { ...chosen, shape, view: isWall(shape) ? 'grid' : chosen.view }
  const queryKey = hashKey([query, part])
  const [wanted, setWanted] = useState(pagesWith([]))
  const onWanted = useCallback(
    (places: number[]) => {
      setWanted(pagesWith(places.map((place) => place - leading.length)))
      if (places.includes(leading.length - 1)) onMore?.()
      onPlaces?.(places)
    },
    [leading.length, onMore, onPlaces],
  )
  const files = useFileEntries(query, wanted, look.view === 'list')

  useEffect(() => {
    shownList.query = query
  }, [query])

  const ready = sources.every((source) => source.data !== undefined)
  // A cue sheet does not follow its audio file, so a person who sorts a folder must see it.
  const { watchOnly } = useTools()
  const hidesCues = look.view === 'grid' && (watchOnly || folder === undefined)
  const fresh = useMemo(
    () =>
      ready && files.entries
        ? [...leading, ...(hidesCues ? withoutCueSheets(files.entries) : files.entries)]
        : undefined,
    [ready, leading, hidesCues, files.entries],
  )
  // While another order or search is loading, the last list stays on the screen.
  const [last, setLast] = useState({ entries: fresh, queryKey })
  if (fresh && fresh !== last.entries) setLast({ entries: fresh, queryKey })
  const entries = fresh ?? (files.error || last.entries?.length === 0 ? undefined : last.entries)
  const all = [...sources, { data: entries, error: files.error }]

  return (
    <Page
      name={name}
      busy={fresh === undefined && all.every((source) => source.error === null)}
      data-edge-bar={bar && ''}
      onClickCapture={onClickCapture}
    >
      {header(entries?.length ? listTexts.count(entries.length) : '', entries?.length ?? 0)}
      <Loaded sources={all}>
        <Items
          key={last.queryKey}
          {...{ query, folder, words, empty, look, onWanted, findUnloaded, readUnloaded, bar }}
          entries={entries ?? leading}
          leading={leading.length}
        />
      </Loaded>
      {props.footer}
    </Page>
  )
}

const fileIn = (entry?: Entry) => (entry?.item.type === 'file' ? entry.item.file : undefined)

/** Leaves out the cue sheets beside audio files. In a list of several pages, each file must keep its place. */
function withoutCueSheets(entries: (Entry | undefined)[]) {
  if (entries.length > PAGE_SIZE) return entries
  const songs = entries.map(fileIn).filter((file) => file?.file_type === 'audio')
  return entries.filter((entry) => {
    const file = fileIn(entry)
    return !(file && isCueSheet(file) && songs.some((song) => song?.folder_id === file.folder_id))
  })
}

interface ItemsProps extends Pick<
  ListPageProps,
  'query' | 'folder' | 'words' | 'empty' | 'findUnloaded' | 'readUnloaded' | 'bar'
> {
  entries: (Entry | undefined)[]
  leading: number
  look: Look
  onWanted: (places: number[]) => void
}

function Items(props: ItemsProps) {
  const {
    entries,
    leading,
    query,
    folder,
    words,
    empty,
    look,
    onWanted,
    findUnloaded,
    readUnloaded,
    bar,
  } = props
  const client = useQueryClient()
  const tools = useTools()
  const { changeView } = useView()

  async function idsByPlace(): Promise<(number | undefined)[]> {
    const ids = query ? await client.query(fileIdsQuery(query)) : []
    return [...Array<undefined>(leading).fill(undefined), ...ids]
  }

  async function unloadedByPlace(places: number[]) {
    const [ids, read] = await Promise.all([idsByPlace(), readUnloaded?.(places)])
    // An id would stand for only one version of its title.
    const inList = places.flatMap((place) => (ids[place] ? place - leading : []))
    const titles =
      query && look.view !== 'list' && hasOneFilePerTitle(query)
        ? await readTitles(client, query, inList)
        : undefined
    return ids.map((id, place) => (id ? (titles?.get(id) ?? id) : read?.[place]))
  }

  /** Looks in the pages from the first on, and then asks the server. */
  async function find(start: string): Promise<number | undefined> {
    const starts = (title: string) => fold(title).startsWith(start)
    const place = entries.findIndex((entry) => entry === undefined || starts(entry.title))
    if (place < 0) return undefined
    // A wall ignores articles, so "T" must not stop at "The Abyss" on its first page.
    if (findUnloaded && entries.slice(0, leading).includes(undefined)) {
      const loaded = entries.findIndex((entry) => entry && starts(entry.title))
      const found = (await findUnloaded(start)) ?? (loaded < 0 ? undefined : loaded)
      if (found !== undefined || query === undefined) return found
    }
    if (query === undefined || entries[place]) return place
    const search = [query.search, start].join(' ')
    const { files } = await client.query(filesQuery({ ...query, search }))
    const file = files.find((one) => starts(one.label) || starts(one.file_name))
    const found = file ? (await idsByPlace()).indexOf(file.id) : -1
    return found < 0 ? undefined : found
  }

  const selection = useSelection(entries, unloadedByPlace, folder)
  useEffect(() => {
    tools.list.set({
      folder,
      hasFileNames: query !== undefined && look.view === 'list',
      selection: selection.target,
      selecting: selection.waiting,
      isSelected: (entry) => selection.selected.has(entry.key),
      toggle: (entry) => selection.toggle(entries.findIndex((one) => one?.key === entry.key)),
      selectAll: selection.all,
      selectNone: selection.none,
      show: isWall(look.shape) ? undefined : (view) => changeView({ view }),
    })
  })
  useEffect(() => () => tools.list.set(undefined), [tools])

  if (entries.length === 0) return empty
  return (
    <>
      <CardList {...{ entries, look, words, selection, onWanted, find, bar }} />
      <SelectionBar />
    </>
  )
}
