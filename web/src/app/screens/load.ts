// These parts of the app are loaded when they are first needed.

export const loadLibraryScreens = () => import('./library-screens')

export const loadWatchScreen = () => import('./watch-screen')
