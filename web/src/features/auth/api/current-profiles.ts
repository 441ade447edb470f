import { useQuery } from '@tanstack/react-query'
import { profilesQuery } from '@/lib/profiles'
import { meQuery } from './me'

/** A page that has just been opened does not ask twice. */
const OFTEN = { staleTime: 1_000, refetchInterval: 10_000 }

/** Reads the profiles, and whether there is a PIN, while they are shown. No event reports what another device changes. */
export function useCurrentProfiles(): void {
  useQuery({ ...meQuery, ...OFTEN })
  useQuery({ ...profilesQuery, ...OFTEN })
}
