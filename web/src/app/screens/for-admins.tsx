import { InEnglish } from '@/components/ui/in-english'
import { Checklist } from '@/features/settings/components/checklist'
import { TourCards } from '@/features/tour/components/tour-cards'
import { hasTour } from './load'

/** What an administrator has at the top of Home. */
export const ForAdmins = () => <InEnglish>{hasTour ? <TourCards /> : <Checklist />}</InEnglish>
