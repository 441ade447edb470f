import { Heart } from 'lucide-react'
import { Notice } from '@/components/ui/notice'
import { ROOT } from '@/config/paths'
import { screenNames } from '@/lib/texts/common'
import { emptyTexts } from '@/lib/texts/library'
import type { Entry } from '../../core/item'
import { type FileQuery, isFiltered, queryOf } from '../../core/view'
import { EmptyFolder, NothingMatches } from '../lists/empty'
import { ListHeader } from '../lists/list-header'
import { ListPage } from '../lists/list-page'
import { useStable } from '../lists/use-stable'
import { useView } from '../lists/use-view'

const NONE: Entry[] = []

/** The files of all folders: the newest first, or only the favourites. */
export function AllFilesPage({ favourites = false }: { favourites?: boolean }) {
  const { view } = useView()
  const name = favourites ? screenNames.favourites : screenNames.recent
  const query = useStable<FileQuery>({
    ...queryOf(favourites ? { ...view, favourite: true } : view, 'new'),
    folder_id: ROOT,
    recursive: '1',
  })
  const empty = favourites ? (
    <Notice icon={<Heart size={30} />} title={emptyTexts.favourites}>
      {emptyTexts.favouritesHint}
    </Notice>
  ) : (
    <EmptyFolder />
  )
  return (
    <ListPage
      {...{ name, query }}
      sources={[]}
      leading={NONE}
      empty={isFiltered(view) ? <NothingMatches /> : empty}
      header={(count) => (
        <ListHeader title={name} below={count} usualSort="new" withoutFavourites={favourites} />
      )}
    />
  )
}
