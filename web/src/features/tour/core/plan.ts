import { Store } from '@/lib/store'

/** What the player is to show by itself, once the long film plays. */
export const plan = new Store<'seek' | 'follower' | undefined>(undefined)
