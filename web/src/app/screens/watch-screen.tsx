import { getRouteApi } from '@tanstack/react-router'
import { lazy, Suspense } from 'react'
import { WatchPage } from '@/features/player/components/watch-page'
import { away, hasTour } from './load'

const route = getRouteApi('/member/watch/$fileId')

const TourInPlayer = lazy(async () => ({
  default: (await import('./tour').catch(away)).TourInPlayer,
}))

export function WatchScreen() {
  return (
    <>
      <WatchPage id={route.useParams().fileId} startAt={route.useSearch().t} />
      <Suspense>{hasTour && <TourInPlayer />}</Suspense>
    </>
  )
}
