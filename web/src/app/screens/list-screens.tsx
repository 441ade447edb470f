import { useParams } from '@tanstack/react-router'
import { FavouritesPage } from '@/features/library/components/playlists/favourites-page'
import { ListsPage } from '@/features/library/components/playlists/lists-page'
import { PlaylistFilePage } from '@/features/library/components/playlists/playlist-file-page'
import { PlaylistPage } from '@/features/library/components/playlists/playlist-page'
import { player } from '@/features/player/engine/player'
import { useStore } from '@/lib/store'

export const Favourites = () => <FavouritesPage />

export const Lists = () => <ListsPage />

export function List() {
  const { listId = 0 } = useParams({ strict: false })
  return <PlaylistPage key={listId} id={listId} playing={useStore(player.current)?.file} />
}

export function PlaylistFile() {
  const { fileId = 0 } = useParams({ strict: false })
  return <PlaylistFilePage key={fileId} id={fileId} playing={useStore(player.current)?.file} />
}
