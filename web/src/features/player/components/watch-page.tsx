import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, Navigate, useRouter } from '@tanstack/react-router'
import { FileX, LoaderCircle } from 'lucide-react'
import {
  lazy,
  type ReactNode,
  Suspense,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useState,
} from 'react'
import { buttonClass } from '@/components/ui/button'
import { ErrorNotice, Notice } from '@/components/ui/notice'
import { paths, ROOT } from '@/config/paths'
import { isNotFound, isTransient, restOf } from '@/lib/api-error'
import { isPlaylistFile, type MediaFile } from '@/lib/media-file'
import { useStore } from '@/lib/store'
import { playerTexts } from '@/lib/texts/player'
import { useDelayed } from '@/lib/use-delayed'
import { fileQuery } from '../api/file'
import { openFile, showAgain } from '../engine/opening'
import { player } from '../engine/player'
import { afterReload } from '../engine/reloaded'
import { subtitlePicker } from '../skin/menus'
import { BackLink } from './back-link'
import { DocumentStage } from './document-stage'
import { ImageStage } from './image-stage'
import { MediaStage } from './media-stage'
import { useKeptQueue } from './use-kept-queue'
import styles from './watch-page.module.css'

declare module '@tanstack/react-router' {
  interface HistoryState {
    /** This entry of the history has opened its file, or only leads to what plays. */
    opened?: boolean
  }
}

// The film plays on if this part cannot be loaded.
const AddToFilm = lazy(async () => ({
  default: (await import('./add-to-film').catch(() => undefined))?.AddToFilm ?? (() => <></>),
}))

/** In ms: how often a file is asked for while the server is away. */
const ASK_AGAIN = 3_000

interface WatchPageProps {
  id: number
  /** The second at which a film or a song starts, instead of the saved position. */
  startAt?: number
}

/** One file, shown as its kind is shown. */
export function WatchPage({ id, startAt }: WatchPageProps) {
  const loaded = useStore(player.current)
  /** The files to which the player has gone on by itself since a person has opened one. */
  const [advanced, setAdvanced] = useState<number[]>([])
  const [seen, setSeen] = useState(id)
  if (id !== seen) {
    setSeen(id)
    setAdvanced(advanced.slice(advanced.includes(id) ? advanced.indexOf(id) : advanced.length))
  }
  const follows = advanced.includes(id)
  const file = useQuery({
    ...fileQuery(id),
    enabled: !follows,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) =>
      isTransient(state.error) && Math.max(ASK_AGAIN, restOf(state.error)),
  })
  // An older answer would resume at an older place. A song may belong to the queue of the last page.
  const kept = useKeptQueue()
  const waits = (kept.isPending || isTransient(kept.error)) && file.data?.file_type === 'audio'
  const isNew = file.isFetchedAfterMount && !file.isPlaceholderData && !waits
  // A photo stays until the next one is known.
  const fresh = isNew || file.data?.file_type === 'image' ? file.data : undefined
  const slow = useDelayed(fresh === undefined && !file.isError, 150)
  const plays = fresh?.file_type === 'video' || fresh?.file_type === 'audio'
  usePlayerScreen(follows ? undefined : fresh, startAt, (to) => setAdvanced((ids) => [...ids, to]))
  // Neither a photo that was deleted meanwhile nor an outage ends the viewer.
  const [photo, setPhoto] = useState<MediaFile>()
  if (fresh && fresh !== photo && (photo || fresh.file_type === 'image'))
    setPhoto(fresh.file_type === 'image' ? fresh : undefined)

  if (loaded && (follows || plays || loaded.file.id === id))
    return (
      <>
        <MediaStage loaded={loaded} />
        <Suspense>
          {loaded.film && (
            <AddToFilm key={loaded.film.source.id} film={loaded.film} picker={subtitlePicker} />
          )}
        </Suspense>
      </>
    )
  const gone = isNotFound(file.error)
  const stays = photo?.id !== id && (gone || isTransient(file.error))
  if (photo && (fresh?.file_type === 'image' || stays)) {
    const away = photo.id !== id && !gone && file.errorUpdateCount > 0
    return <ImageStage id={id} file={photo} gone={gone} away={away} />
  }
  if (fresh === undefined || plays)
    return (
      // With its own key, the screen of an error gets its own first focus.
      <Waiting key={file.status} busy={!slow && !file.isError}>
        {file.isError ? (
          gone ? (
            <Notice
              role="alert"
              heading="h1"
              icon={<FileX size={30} />}
              title={playerTexts.trouble.gone.title}
              actions={
                <Link
                  to={paths.library}
                  className={buttonClass({ look: 'primary' })}
                  data-first-focus
                >
                  {playerTexts.toLibrary}
                </Link>
              }
            >
              {playerTexts.trouble.gone.text}
            </Notice>
          ) : (
            <ErrorNotice heading="h1" error={file.error} onRetry={() => void file.refetch()} />
          )
        ) : (
          slow && (
            <LoaderCircle
              size={48}
              className={styles.spinner}
              role="img"
              aria-label={playerTexts.loading}
            />
          )
        )}
      </Waiting>
    )
  if (isPlaylistFile(fresh))
    return <Navigate to={paths.playlistFile} params={{ fileId: id }} replace />
  return <DocumentStage key={id} file={fresh} />
}

/** Gives a film or a song to the player, and keeps the address at what the player has. */
function usePlayerScreen(
  file: MediaFile | undefined,
  startAt: number | undefined,
  onAdvance: (id: number) => void,
) {
  const router = useRouter()
  // The address loses its second, so that a reload does not jump back to it.
  const setAddress = (fileId: number) =>
    void router.navigate({
      to: paths.watch,
      params: { fileId },
      state: { opened: true },
      replace: true,
    })

  // Music plays on behind a photo or a document, and must not change their address.
  const shown = file?.file_type !== 'image' && file?.file_type !== 'document'
  const follow = useEffectEvent((fileId: number) => {
    onAdvance(fileId)
    setAddress(fileId)
  })
  useLayoutEffect(() => {
    if (!shown) return
    player.onAdvance = ({ id }) => follow(id)
    return () => {
      player.onAdvance = undefined
    }
  }, [shown])

  const open = useEffectEvent(() => {
    if (file === undefined) return
    const placed = afterReload(file)
    if (!shown) player.leaveScreen()
    else if (router.state.location.state.opened && startAt === undefined) showAgain(placed)
    else {
      openFile(placed, startAt)
      if (startAt !== undefined || file.file_type === 'audio') setAddress(file.id)
    }
  })
  useLayoutEffect(() => open(), [file?.id, startAt])

  useEffect(() => {
    player.keepPlaying = false
    return () => player.leaveScreen()
  }, [])
}

function Waiting({ busy, children }: { busy: boolean; children: ReactNode }) {
  return (
    <main className={styles.waiting} data-cinema aria-busy={busy}>
      <div className={styles.back}>
        <BackLink folder={ROOT} />
      </div>
      {children}
    </main>
  )
}
