import { useQuery } from '@tanstack/react-query'
import { ChevronDown, History, Search, SearchX } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { ROOT } from '@/config/paths'
import { prefer, preferences } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { screenNames } from '@/lib/texts/common'
import { listTexts, searchTexts as texts } from '@/lib/texts/library'
import { hasWords, wordsOf } from '@/lib/words'
import { useFolders } from '../../api/folders'
import { seriesListQuery } from '../../api/series'
import { folderEntry, seriesEntry } from '../../core/item'
import { rememberSearch } from '../../core/recent-searches'
import { folderById } from '../../core/tree'
import type { FileQuery } from '@/lib/neighbours'
import { isFiltered, queryOf } from '../../core/view'
import { FolderPicker } from '../dialogs/folder-picker'
import { ListHeader } from '../lists/list-header'
import { ListPage } from '../lists/list-page'
import { useStable } from '../lists/use-stable'
import { useView } from '../lists/use-view'

/** So many series and so many folders stand before the files. */
const MOST_LEADING = 8

/** The series, folders and files that match the words in the address. */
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
  const { folders } = useFolders()
  const series = useQuery(seriesListQuery()).data
  const filtered = isFiltered(view)
  const words = useStable(wordsOf(search))
  const query = useStable<FileQuery>({
    ...queryOf(view, 'name'),
    search: search === '' ? undefined : search,
    folder_id: view.in ?? ROOT,
    recursive: '1',
  })
  const leading = useMemo(() => {
    if (filtered || words.length === 0) return []
    const matching = <T extends { name: string }>(all: T[]) =>
      all.filter(({ name }) => hasWords(name, words)).slice(0, MOST_LEADING)
    return [...matching(series ?? []).map(seriesEntry), ...matching(folders).map(folderEntry)]
  }, [filtered, words, series, folders])

  const name = search === '' ? screenNames.search : texts.resultsFor(search)
  return (
    <ListPage
      {...{ name, query, leading, words }}
      sources={[]}
      onClickCapture={({ target }) => {
        if (target instanceof Element && target.closest('[data-card]')) rememberSearch(search)
      }}
      empty={
        <Notice role="status" icon={<SearchX size={30} />} title={texts.none(search)}>
          {filtered ? texts.noneFilteredHint : texts.noneHint}
        </Notice>
      }
      header={(count) => (
        <ListHeader
          title={name}
          below={<span role="status">{count}</span>}
          usualSort="name"
          moreFilters={<FolderFilter />}
        />
      )}
    />
  )
}

function FolderFilter() {
  const { view, changeView } = useView()
  const folder = folderById(useFolders().folders, view.in)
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
