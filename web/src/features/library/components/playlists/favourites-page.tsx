import { useQuery } from '@tanstack/react-query'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { favouriteWorksQuery } from '../../api/lists'
import { FAVOURITES, listEntries } from '../../core/lists'
import { isFiltered } from '../../core/view'
import { CardRow, RowTitle } from '../cards/card-row'
import { useView } from '../lists/use-view'
import { AllFilesPage } from '../pages/all-files-page'

/** The favourite series and albums of the profile, and its favourite files. A filter leaves only the files. */
export function FavouritesPage() {
  const first = useQuery(favouriteWorksQuery)
  const works = isFiltered(useView().view) ? [] : listEntries(first.data ?? [])
  return (
    <AllFilesPage
      list="favourites"
      sources={[first]}
      others={works.length}
      above={(files) =>
        works.length > 0 && (
          <>
            <CardRow title={texts.favouriteWorks} entries={works} listId={FAVOURITES} />
            {files > 0 && <RowTitle>{texts.favouriteFiles}</RowTitle>}
          </>
        )
      }
    />
  )
}
