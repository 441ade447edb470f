import { useQuery } from '@tanstack/react-query'
import { InEnglish } from '@/components/ui/in-english'
import { homeQuery } from '@/features/library/api/home'
import { Checklist } from '@/features/settings/components/checklist'
import { TourCards } from '@/features/tour/components/tour-cards'
import { hasTour } from './load'

/** What an administrator has at the top of Home. */
export function ForAdmins() {
  const revision = useQuery(homeQuery).data?.rev
  return <InEnglish>{hasTour ? <TourCards /> : <Checklist revision={revision} />}</InEnglish>
}
