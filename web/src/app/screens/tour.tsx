import { useQuery } from '@tanstack/react-query'
import { InEnglish } from '@/components/ui/in-english'
import { meQuery } from '@/features/auth/api/me'
import { player } from '@/features/player/engine/player'
import { TourPanel } from '@/features/tour/components/tour-panel'
import { useStore } from '@/lib/store'

const seek = (second: number) => player.seek(second)
const reload = () => player.current.get()?.engine.send({ type: 'reload' })

/** Connects the tour with the player. */
export function TourInPlayer() {
  const loaded = useStore(player.current)
  const admin = useQuery(meQuery).data?.admin
  if (!admin || !loaded?.film) return null
  return (
    <InEnglish>
      <TourPanel
        key={loaded.file.id}
        file={loaded.file}
        media={loaded.media}
        onSeek={seek}
        onReload={reload}
      />
    </InEnglish>
  )
}
