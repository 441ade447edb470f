import { useQuery } from '@tanstack/react-query'
import { Ellipsis, ListEnd, Play, Shuffle } from 'lucide-react'
import { Button, IconButton } from '@/components/ui/button'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { SongRow } from '@/components/ui/song'
import { isNotFound } from '@/lib/api-error'
import { formatTime } from '@/lib/format'
import { titleOf } from '@/lib/media-file'
import { screenNames } from '@/lib/texts/common'
import { cardTexts, commandTexts, musicTexts as texts } from '@/lib/texts/library'
import { albumQuery } from '../../api/albums'
import { artistOf, nameOfAlbum } from '../../core/albums'
import { fileEntry } from '../../core/item'
import { GonePage } from '../lists/empty'
import { isLoading, Loaded } from '../lists/loaded'
import { useTools } from '../tools/tools'
import { AlbumCover } from './music-page'
import styles from './music.module.css'

/** An album with its songs. `playing` is the id of the file that the player has. */
export function AlbumPage({ albumKey, playing }: { albumKey: string; playing?: number }) {
  const tools = useTools()
  const query = useQuery(albumQuery(albumKey))
  if (isNotFound(query.error)) return <GonePage title={texts.gone} hint={texts.goneHint} />
  const { album, files = [] } = query.data ?? {}
  const name = album ? nameOfAlbum(album) : screenNames.music
  const facts = album && [
    artistOf(album),
    album.year,
    texts.songs(album.songs),
    album.duration > 0 && formatTime(album.duration),
  ]
  return (
    <Page name={name} busy={isLoading([query])}>
      <div className={styles.album}>
        {album && <AlbumCover album={album} />}
        <div className={styles.about}>
          <PageHeader title={name} below={<bdi>{facts?.filter(Boolean).join(' · ')}</bdi>} />
          {album && (
            <Buttons>
              <Button
                look="primary"
                data-first-focus
                onClick={() => tools.music.playSongs(files, 0)}
              >
                <Play size={18} fill="currentColor" aria-hidden="true" />
                <span>{texts.play}</span>
              </Button>
              <Button onClick={() => tools.music.playSongs(files)}>
                <Shuffle size={18} aria-hidden="true" />
                <span>{texts.shuffle}</span>
              </Button>
              <Button onClick={() => tools.queue(files, 'last')}>
                <ListEnd size={18} aria-hidden="true" />
                <span>{commandTexts.addToQueue}</span>
              </Button>
            </Buttons>
          )}
        </div>
      </div>
      <Loaded sources={[query]}>
        <ol aria-label={texts.songList}>
          {files.map((file, i) => (
            <SongRow
              key={file.id}
              file={file}
              number={file.song?.track ?? i + 1}
              current={file.id === playing}
              onPlay={() => tools.music.playSongs(files, i)}
            >
              <IconButton
                label={cardTexts.actions(titleOf(file))}
                aria-haspopup="menu"
                onClick={({ currentTarget }) =>
                  tools.menu.set({
                    situation: tools.situationAt(fileEntry(file)),
                    anchor: currentTarget,
                  })
                }
              >
                <Ellipsis size={20} />
              </IconButton>
            </SongRow>
          ))}
        </ol>
      </Loaded>
    </Page>
  )
}
