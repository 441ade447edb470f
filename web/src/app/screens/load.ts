import { unreachable } from '@/lib/api-error'

// These parts of the app are loaded when they are first needed.

export const loadLibraryScreens = () => import('./library-screens')

export const loadSettingsScreens = () =>
  loadLibraryScreens().then((screens) => screens.loadSettingsScreens())

export const loadChooser = () => import('@/features/auth/components/who-is-watching')

export const loadPinOffer = () => import('@/features/settings/components/pin-offer')

export const loadWatchScreen = () => import('./watch-screen')

/** A part of the app that did not come: the server is away. */
export function away(): never {
  throw unreachable()
}

/** True if the page is from a node of "teleplay demo --tour". */
export const hasTour = 'tour' in document.documentElement.dataset
