import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Music } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Field } from '@/components/ui/field'
import { KindIcon } from '@/components/ui/kind-icon'
import { Notice } from '@/components/ui/notice'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { Poster } from '@/components/ui/poster'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { screenNames } from '@/lib/texts/common'
import { musicTexts as texts, searchTexts } from '@/lib/texts/library'
import { hasWords, wordsOf } from '@/lib/words'
import { albumsQuery } from '../../api/albums'
import { artistOf, artistsOf, nameOfAlbum } from '../../core/albums'
import { isLoading, Loaded } from '../lists/loaded'
import { useView } from '../lists/use-view'
import styles from './music.module.css'

/** So many covers are added to the page at a time. */
const STEP = 120

/** All albums, all artists, or the albums of one artist. */
export function MusicPage() {
  const { view, changeView } = useView()
  const { artist, show = 'albums' } = view
  const query = useQuery(albumsQuery)
  const [typed, setTyped] = useState('')
  const [most, setMost] = useState(STEP)
  const all = query.data ?? []
  const words = wordsOf(typed)
  const artists =
    artist === undefined && show === 'artists'
      ? artistsOf(all).filter(({ name }) => hasWords(name, words))
      : undefined
  const albums = (
    artist === undefined ? all : (artistsOf(all).find(({ name }) => name === artist)?.albums ?? [])
  ).filter(
    (album) => artist !== undefined || hasWords(`${nameOfAlbum(album)} ${artistOf(album)}`, words),
  )
  const count = (artists ?? albums).length
  const name = artist ?? screenNames.music

  return (
    <Page name={name} busy={isLoading([query])}>
      <PageHeader
        title={name}
        below={count === 0 ? '' : (artists ? texts.artists : texts.albums)(count)}
      >
        {artist === undefined && all.length > 0 && (
          <Choice
            label={texts.show}
            options={optionsOf(texts.lists)}
            value={show}
            onChange={(next) => changeView({ show: next })}
          />
        )}
      </PageHeader>
      <Loaded sources={[query]}>
        {artist === undefined && all.length > STEP / 10 && (
          <div className={styles.find}>
            <Field
              label={texts.find}
              value={typed}
              onChange={(event) => setTyped(event.target.value)}
            />
          </div>
        )}
        {count === 0 && (
          <Notice
            icon={<Music size={30} />}
            title={all.length === 0 ? texts.none : searchTexts.none(artist ?? typed)}
          >
            {all.length === 0 && texts.noneHint}
          </Notice>
        )}
        <ul className={styles.covers}>
          {artists?.slice(0, most).map(({ name, albums }) => (
            <li key={name}>
              <Link to={paths.music} search={{ artist: name }} data-card={name}>
                <AlbumCover
                  album={albums.find((album) => album.thumbnail_url !== null) ?? albums[0]}
                  round
                />
                <bdi>{name}</bdi>
                <p>{texts.albums(albums.length)}</p>
              </Link>
            </li>
          )) ??
            albums.slice(0, most).map((album) => (
              <li key={album.key}>
                <Link to={paths.album} params={{ key: album.key }} data-card={album.key}>
                  <AlbumCover album={album} />
                  <bdi>{nameOfAlbum(album)}</bdi>
                  <p>
                    <bdi>{[artistOf(album), album.year].filter(Boolean).join(' · ')}</bdi>
                  </p>
                </Link>
              </li>
            ))}
        </ul>
        {count > most && (
          <Buttons>
            <Button onClick={() => setMost(most + STEP)}>{texts.more}</Button>
          </Buttons>
        )}
      </Loaded>
    </Page>
  )
}

export function AlbumCover({ album, round }: { album: Schemas['Album']; round?: boolean }) {
  return (
    <div className={styles.cover} data-round={round}>
      <div>
        <Poster
          src={album.thumbnail_url}
          placeholder={null}
          seed={parseInt(album.key.slice(0, 4), 16)}
          icon={<KindIcon kind="audio" size={40} />}
          sizes="240px"
        />
      </div>
    </div>
  )
}
