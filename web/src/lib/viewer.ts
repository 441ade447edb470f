import { createContext, use } from 'react'
import type { Schemas } from './api.gen'
import { Store } from './store'

// A viewer is a person, or one of their profiles. All tabs of a browser share one login, and with it
// one viewer, which the preferences name.

type User = Schemas['User']

/** Names the viewer of a login: "7" is a person, and "7/12" one of their profiles. */
export const viewerOf = ({ id, profile }: User) => (profile ? `${id}/${profile.id}` : String(id))

export const isProfile = (viewer = '') => viewer.includes('/')

/** The viewer whose screens this tab has. For a moment after a switch it is not the browser's. */
export const shownViewer = new Store<string | undefined>(undefined)

/** Reports whether a login can only watch, as with a child's profile. */
export const isWatchOnly = (user: User) => user.scope === 'watch'

/** Reports whether the login needs the PIN to leave its profile. */
export const needsPinToLeave = (user: User) => user.has_pin === true && user.profile?.child === true

export const WatchOnly = createContext(false)

/** True if the login can only watch, and in the TV layout's library. Screens then offer no changes to it. */
export const useWatchOnly = () => use(WatchOnly)
