import { Music } from 'lucide-react'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Notice } from '@/components/ui/notice'
import { PageHeader } from '@/components/ui/page'
import { artistName } from '@/lib/language/answers'
import { screenNames } from '@/lib/texts/common'
import { musicTexts as texts } from '@/lib/texts/music'
import { artistEntry, workEntry } from '../../core/item'
import { HowToAdd } from '../lists/empty'
import { ListPage } from '../lists/list-page'
import { useView } from '../lists/use-view'
import { useWall } from '../works/use-wall'

/** All albums, all artists, or the albums of one artist. */
export function MusicPage() {
  const { view, changeView } = useView()
  const { artist, show = 'albums' } = view
  const all = artist === undefined
  const artists = all && show === 'artists'
  const { list, total, jumpButton } = useWall(
    { kind: 'album', sort: 'artist', artist, group: artists ? 'artist' : undefined },
    artists ? artistEntry : workEntry,
  )
  const name = all ? screenNames.music : artistName(artist) || texts.unknownArtist
  return (
    <ListPage
      {...list}
      name={name}
      shape="cover"
      empty={
        <Notice icon={<Music size={30} />} title={all ? texts.none : texts.noneOfArtist}>
          {all && <HowToAdd text={texts.noneHint} />}
        </Notice>
      }
      header={() => (
        <PageHeader title={name} below={total ? texts[artists ? 'artists' : 'albums'](total) : ''}>
          {all && total !== 0 && (
            <>
              {jumpButton}
              <Choice
                label={texts.show}
                options={optionsOf(texts.lists)}
                value={show}
                onChange={(next) => changeView({ show: next })}
              />
            </>
          )}
        </PageHeader>
      )}
    />
  )
}
