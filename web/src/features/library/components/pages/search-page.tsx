import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { ChevronDown, History, Search, SearchX } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Button, buttonClass } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { paths, ROOT } from '@/config/paths'
import { foundFoldersQuery } from '@/lib/folders'
import { prefer, preferences } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { screenNames } from '@/lib/texts/common'
import { listTexts, searchTexts as texts } from '@/lib/texts/library'
import { hasWords, wordsOf } from '@/lib/words'
import { usePendingChanges } from '../../api/changes'
import { filesQuery, PAGE_SIZE } from '../../api/files'
import { usePath } from '../../api/folders'
import { foundWorksQuery } from '../../api/works'
import { foldersAfter } from '../../core/change'
import { folderEntry, isNamedAfter, workEntry } from '../../core/item'
import { rememberSearch } from '../../core/recent-searches'
import type { FileQuery } from '@/lib/neighbours'
import { isFiltered, queryOf } from '../../core/view'
import type { Work } from '../../core/work'
import { CardRow, RowTitle, ShortRows } from '../cards/card-row'
import { FolderPicker } from '../dialogs/folder-picker'
import { ListHeader } from '../lists/list-header'
import { ListPage } from '../lists/list-page'
import { useStable } from '../lists/use-stable'
import { useView } from '../lists/use-view'

/** So many folders stand before the files. */
const MOST_FOLDERS = 8
/** Each of the 60 found works may hide its folder. */
const READ_FOLDERS = MOST_FOLDERS + 60

const KINDS = ['film', 'series', 'album'] as const
const NO_WORKS: Work[] = []

/** The works, folders and files that match the words in the address. */
export function SearchPage() {
  const { view } = useView()
  const search = view.q?.trim() ?? ''
  return search === '' && !isFiltered(view) ? <Start /> : <Results search={search} />
}

function Start() {
  const { changeView } = useView()
  const { searches } = useStore(preferences)
  return (
    <Page name={screenNames.search}>
      <PageHeader title={screenNames.search} />
      {searches.length > 0 && (
        <Buttons role="group" aria-label={texts.recent}>
          {searches.map((q) => (
            <Button key={q} onClick={() => changeView({ q })}>
              <History size={16} aria-hidden="true" />
              <bdi>{q}</bdi>
            </Button>
          ))}
          <Button look="danger" onClick={() => prefer({ searches: [] })}>
            {texts.forget}
          </Button>
        </Buttons>
      )}
      <Notice icon={<Search size={30} />} title={texts.start}>
        {texts.startHint}
      </Notice>
    </Page>
  )
}

function Results({ search }: { search: string }) {
  const { view } = useView()
  const filtered = isFiltered(view)
  const words = useStable(wordsOf(search))
  // The filters are about files.
  const onlyFiles = filtered || words.length === 0
  const found = useQuery({
    ...foundWorksQuery(search),
    enabled: !onlyFiles,
    placeholderData: keepPreviousData,
  })
  const foundFolders = useQuery({
    ...foundFoldersQuery(search, READ_FOLDERS),
    enabled: !onlyFiles,
    placeholderData: keepPreviousData,
  })
  const folders = onlyFiles ? undefined : foundFolders.data
  const works = onlyFiles ? NO_WORKS : (found.data ?? NO_WORKS)
  // The files and folders of these works are not repeated, unless the person asks for a list here.
  const hidden = useMemo(
    () =>
      view.view === 'list'
        ? []
        : works.filter((work) => work.kind === 'film' || isCalled(work, words)),
    [view.view, works, words],
  )
  const shownWorks = useMemo(() => hidden.map((work) => work.id), [hidden])
  const query = useStable<FileQuery>({
    ...queryOf(view, 'name'),
    search: search === '' ? undefined : search,
    folder_id: view.in ?? ROOT,
    recursive: '1',
  })
  const total = useQuery(filesQuery(query)).data?.total ?? 0
  const changes = usePendingChanges()
  const leading = useMemo(() => {
    const matching = foldersAfter(folders ?? [], changes).filter(({ name }) =>
      hasWords(name, words),
    )
    const others = matching.filter((folder) => !hidden.some((work) => isNamedAfter(folder, work)))
    return others.slice(0, MOST_FOLDERS).map(folderEntry)
  }, [words, folders, changes, hidden])

  const name = search === '' ? screenNames.search : texts.resultsFor(search)
  return (
    <ListPage
      {...{ name, query, leading, words, shownWorks }}
      sources={onlyFiles ? [] : [found, foundFolders]}
      onClickCapture={({ target }) => {
        if (target instanceof Element && target.closest('[data-card]')) rememberSearch(search)
      }}
      empty={
        works.length === 0 && (
          <Notice role="status" icon={<SearchX size={30} />} title={texts.none(search)}>
            {filtered ? texts.noneFilteredHint : texts.noneHint}
          </Notice>
        )
      }
      footer={
        hidden.length > 0 &&
        total > PAGE_SIZE && (
          <Buttons>
            <Link to={paths.search} search={{ ...view, view: 'list' }} className={buttonClass({})}>
              {texts.allFiles(total)}
            </Link>
          </Buttons>
        )
      }
      header={(count, length) => (
        <>
          <ListHeader
            title={name}
            below={
              <span role="status">
                {works.length > 0 ? listTexts.count(works.length + length) : count}
              </span>
            }
            plain
            usualSort="name"
            moreFilters={<FolderFilter />}
          />
          <ShortRows>
            {KINDS.map((kind) => (
              <CardRow
                key={kind}
                title={texts.kinds[kind]}
                words={words}
                entries={works.filter((work) => work.kind === kind).map(workEntry)}
              />
            ))}
          </ShortRows>
          {works.length > 0 && length > 0 && <RowTitle>{texts.files}</RowTitle>}
        </>
      )}
    />
  )
}

/** False for a work that was found by one of its songs or episodes, which the person wants to see. */
function isCalled({ title, artist, year }: Work, words: string[]): boolean {
  return hasWords([title, artist, year].join(' '), words)
}

function FolderFilter() {
  const { view, changeView } = useView()
  const folder = usePath(view.in ?? ROOT).path?.at(-1)
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button
        look={folder ? 'chosen' : 'quiet'}
        aria-label={folder && listTexts.chosen(listTexts.folder, folder.name)}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        <bdi>{folder?.name ?? listTexts.folder}</bdi>
        <ChevronDown size={16} aria-hidden="true" />
      </Button>
      {open && (
        <FolderPicker
          title={listTexts.searchIn}
          rootName={listTexts.anyFolder}
          onClose={() => setOpen(false)}
          onPick={(id) => {
            setOpen(false)
            changeView({ in: id === ROOT ? undefined : id })
          }}
        />
      )}
    </>
  )
}
