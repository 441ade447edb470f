import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Plus } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Page, PageHeader } from '@/components/ui/page'
import { Poster } from '@/components/ui/poster'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { screenNames } from '@/lib/texts/common'
import { listTexts } from '@/lib/texts/library'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { addList, listsQuery } from '../../api/playlists'
import { isLoading, Loaded } from '../lists/loaded'
import { ListIcon } from './list-icon'
import { ListNameDialog } from './list-name-dialog'
import styles from './playlists.module.css'

/** Watch later, the favourites, the playlists and the collections of the profile. */
export function ListsPage() {
  const query = useQuery(listsQuery)
  const [naming, setNaming] = useState(false)
  return (
    <Page name={screenNames.lists} busy={isLoading([query])}>
      <PageHeader title={screenNames.lists}>
        <Button onClick={() => setNaming(true)}>
          <Plus size={18} aria-hidden="true" />
          <span>{texts.newList}</span>
        </Button>
      </PageHeader>
      <Loaded sources={[query]}>
        <ul className={styles.tiles} aria-label={screenNames.lists}>
          {query.data?.map((list) => (
            <Tile key={list.id} list={list} />
          ))}
        </ul>
      </Loaded>
      {naming && (
        <ListNameDialog
          title={texts.newList}
          send={(name) => addList({ name })}
          onClose={() => setNaming(false)}
        />
      )}
    </Page>
  )
}

function Tile({ list }: { list: Schemas['List'] }) {
  return (
    <li>
      <Link
        to={paths.list}
        params={{ listId: list.id }}
        data-first-focus
        data-remember={`list ${list.id}`}
        className={styles.tile}
      >
        <div className={styles.picture}>
          <Poster
            src={list.picture_urls?.[0] ?? null}
            placeholder={null}
            seed={list.id}
            icon={<ListIcon list={list} size={24} />}
            sizes="160px"
          />
        </div>
        <div className={styles.name}>
          <bdi>{list.name}</bdi> <small>{listTexts.count(list.count)}</small>
        </div>
      </Link>
    </li>
  )
}
