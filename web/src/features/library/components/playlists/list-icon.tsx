import { Clock, Heart, ListVideo } from 'lucide-react'
import type { Schemas } from '@/lib/api.gen'

const icons = { watch_later: Clock, favorites: Heart, playlist: ListVideo, collection: ListVideo }

export function ListIcon({ list, size }: { list: Schemas['List']; size: number }) {
  const Icon = icons[list.kind]
  return <Icon size={size} aria-hidden="true" />
}
