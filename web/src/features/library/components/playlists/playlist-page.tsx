import { useInfiniteQuery, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { Ellipsis, House } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { Menu } from '@/components/ui/menu'
import { Notice } from '@/components/ui/notice'
import { Page, PageHeader } from '@/components/ui/page'
import { toastError } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { isNotFound } from '@/lib/api-error'
import { keepState } from '@/lib/keeps'
import { joinFacts } from '@/lib/language/lists'
import type { MediaFile } from '@/lib/media-file'
import { screenNames } from '@/lib/texts/common'
import { keepTexts } from '@/lib/texts/keeps'
import { cardTexts, dialogTexts, listTexts } from '@/lib/texts/library'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { useKeepsOf } from '../../api/keeps'
import { changeLists } from '../../api/lists'
import { deleteList, listQuery, readQueue, renameList } from '../../api/playlists'
import { GonePage } from '../lists/empty'
import { isLoading, Loaded } from '../lists/loaded'
import { useTools } from '../tools/tools'
import { MoreEntries } from './entry-row'
import { ListIcon } from './list-icon'
import { ListNameDialog } from './list-name-dialog'
import { playFiles } from './play'
import { PlayButtons } from './play-buttons'
import { PlaylistEntries } from './playlist-entries'

/** Watch later, the favourites, a playlist or a collection, in its order. */
export function PlaylistPage({ id, playing }: { id: number; playing?: MediaFile }) {
  const query = useInfiniteQuery(listQuery(id))
  if (isNotFound(query.error)) return <GonePage title={texts.gone} hint={texts.goneHint} />
  const list = query.data?.pages[0]
  const items = query.data?.pages.flatMap((page) => page.items) ?? []
  return (
    <Page name={list?.name ?? screenNames.lists} busy={isLoading([query])}>
      {list ? <Header list={list} /> : <h1 className="visually-hidden">{screenNames.lists}</h1>}
      <Loaded sources={[query]}>
        {list &&
          (list.count > 0 ? (
            <PlaylistEntries {...{ list, items, playing }} />
          ) : (
            <Notice icon={<ListIcon list={list} size={30} />} title={texts.empty}>
              {texts.emptyHint}
            </Notice>
          ))}
        {query.hasNextPage && (
          <MoreEntries
            shown={items.length}
            onMore={() => void query.fetchNextPage({ cancelRefetch: false })}
          />
        )}
      </Loaded>
    </Page>
  )
}

function Header({ list }: { list: Schemas['List'] }) {
  const { id, name, kind, count } = list
  const tools = useTools()
  const keep = useKeepsOf(tools.me).find((one) => one.list_id === list.id)
  const keepLabel = keep ? keepTexts.stop : keepTexts.keep
  const facts = [listTexts.count(count), keep && keepState(keep), keep?.problem]
  const play = (shuffle: boolean) =>
    void readQueue(id, { shuffle }).then((files) => playFiles(tools, files), toastError)
  return (
    <PageHeader title={name} below={joinFacts(facts)}>
      {count > 0 && <PlayButtons onPlay={play} />}
      {!tools.watchOnly && kind !== 'collection' && (
        <Button
          look={keep ? 'chosen' : 'quiet'}
          aria-label={keepLabel}
          onClick={() => (keep ? tools.stopKeeping(keep) : tools.keep({ list_id: id }, name))}
        >
          <House size={18} aria-hidden="true" />
          <span className="not-on-phones">{keepLabel}</span>
        </Button>
      )}
      {kind === 'playlist' && <PlaylistMenu list={list} />}
    </PageHeader>
  )
}

function PlaylistMenu({ list: { id, name } }: { list: Schemas['List'] }) {
  const client = useQueryClient()
  const navigate = useNavigate()
  const [asked, ask] = useState<'rename' | 'delete'>()
  const onClose = () => ask(undefined)
  function remove() {
    onClose()
    const leave = () => navigate({ to: paths.lists, replace: true })
    changeLists(client, () => deleteList(id).then(leave)).catch(toastError)
  }
  return (
    <>
      <Menu
        label={cardTexts.actions(name)}
        items={[
          { label: texts.rename, onSelect: () => ask('rename') },
          { label: texts.delete, danger: true, onSelect: () => ask('delete') },
        ]}
      >
        <Ellipsis size={20} aria-hidden="true" />
      </Menu>
      {asked === 'rename' && (
        <ListNameDialog
          {...{ name, onClose }}
          title={texts.rename}
          submit={dialogTexts.rename}
          send={(typed) => renameList(id, typed)}
        />
      )}
      {asked === 'delete' && (
        <ConfirmDialog
          danger
          title={texts.deleteTitle(name)}
          text={texts.deleteText}
          confirm={texts.delete}
          onConfirm={remove}
          onClose={onClose}
        />
      )}
    </>
  )
}
