import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Plus } from 'lucide-react'
import { useState } from 'react'
import { Poster } from '@/components/ui/poster'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { listTexts } from '@/lib/texts/library'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { favouriteWorksQuery } from '../../api/lists'
import { addList, listsQuery } from '../../api/playlists'
import { FAVOURITES, listEntries } from '../../core/lists'
import { isFiltered } from '../../core/view'
import { CardRow, RowTitle } from '../cards/card-row'
import { useView } from '../lists/use-view'
import { AllFilesPage } from '../pages/all-files-page'
import { ListIcon } from './list-icon'
import { ListNameDialog } from './list-name-dialog'
import styles from './playlists.module.css'

/** The lists of the profile, its favourite series and albums, and its favourite files. A filter leaves only the files. */
export function FavouritesPage() {
  const lists = useQuery(listsQuery)
  const first = useQuery(favouriteWorksQuery)
  const shown = !isFiltered(useView().view) && lists.data?.length !== 0
  const works = shown ? listEntries(first.data ?? []) : []
  return (
    <AllFilesPage
      list="favourites"
      sources={[lists, first]}
      others={works.length}
      above={(files) =>
        shown &&
        lists.data && (
          <>
            <Lists lists={lists.data} />
            <CardRow title={texts.favouriteWorks} entries={works} listId={FAVOURITES} />
            {files > 0 && <RowTitle>{texts.favouriteFiles}</RowTitle>}
          </>
        )
      }
    />
  )
}

function Lists({ lists }: { lists: Schemas['List'][] }) {
  const [naming, setNaming] = useState(false)
  return (
    <section aria-label={texts.lists}>
      <RowTitle>{texts.lists}</RowTitle>
      <ul className={styles.tiles}>
        {lists.map((list) => (
          <li key={list.id}>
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
                <bdi>{list.id === FAVOURITES ? texts.allFavourites : list.name}</bdi>{' '}
                <small>{listTexts.count(list.count)}</small>
              </div>
            </Link>
          </li>
        ))}
        <li>
          <button type="button" className={styles.tile} onClick={() => setNaming(true)}>
            <div className={styles.picture}>
              <Plus size={24} aria-hidden="true" />
            </div>
            <div className={styles.name}>{texts.newList}</div>
          </button>
        </li>
      </ul>
      {naming && (
        <ListNameDialog
          title={texts.newList}
          send={(name) => addList({ name })}
          onClose={() => setNaming(false)}
        />
      )}
    </section>
  )
}
