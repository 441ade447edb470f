import { useSyncExternalStore } from 'react'
import { oneOf } from './one-of'
import { Store } from './store'

export const choices = {
  layout: ['desktop', 'tv'],
  theme: ['system', 'dark', 'light'],
  textSize: ['normal', 'large'],
  singleKeys: ['on', 'off'],
  view: ['grid', 'list'],
  density: ['small', 'medium', 'large'],
  subtitleSize: ['small', 'normal', 'large'],
  subtitleColour: ['white', 'yellow'],
} as const

/** The preferences that belong to one viewer. */
interface Own {
  /** As viewerOf names it; missing while nobody is logged in. */
  viewer?: string
  /** The recent searches. */
  searches: string[]
  /** The language that the server has named last as the viewer's choice. */
  language?: string
}

/** What people have chosen in this browser, with the own preferences of its present viewer. */
export type Preferences = {
  -readonly [K in keyof typeof choices]: (typeof choices)[K][number]
} & Own & {
    /** Those of earlier viewers, the latest first. */
    others: Own[]
    /** The viewer who has said that nobody else uses this browser. */
    owner?: string
    /** The child's profile for which this browser has asked a parent to set a PIN. */
    askedForPin?: number
    /** The speed of audiobooks. */
    bookSpeed?: number
    /** The player's volume, above 0 and at most 1. */
    volume?: number
    /** The height of the chosen quality; missing = Automatic. */
    quality?: number | 'original'
    /** The bits a second from a node that were too few for a film, and the time of that in ms. */
    slowLine?: { rate: number; node: string; at: number }
  }

const KEY = 'teleplay-preferences'
const MOST_OTHERS = 24
const TELEVISION = /smart-?tv|web0s|tizen|hbbtv|bravia|vidaa|\bAFT|android tv|google ?tv|crkey/i

export const isTelevision = (userAgent: string) => TELEVISION.test(userAgent)

/** Returns the preferences in a stored text. What is missing or unknown gets its default. */
export function parsePreferences(text: string | null, userAgent: string): Preferences {
  let stored: Record<string, unknown> = {}
  try {
    stored = { ...(JSON.parse(text ?? '{}') as object) }
  } catch {
    // The defaults apply.
  }
  return {
    layout: oneOf(choices.layout, stored.layout) ?? (isTelevision(userAgent) ? 'tv' : 'desktop'),
    theme: oneOf(choices.theme, stored.theme) ?? 'system',
    textSize:
      oneOf(choices.textSize, stored.textSize) ?? (isTelevision(userAgent) ? 'large' : 'normal'),
    singleKeys: oneOf(choices.singleKeys, stored.singleKeys) ?? 'on',
    view: oneOf(choices.view, stored.view) ?? 'grid',
    density: oneOf(choices.density, stored.density) ?? 'medium',
    subtitleSize: oneOf(choices.subtitleSize, stored.subtitleSize) ?? 'normal',
    subtitleColour: oneOf(choices.subtitleColour, stored.subtitleColour) ?? 'white',
    ...parseOwn(stored),
    others: listOf(stored.others).map((one) => parseOwn({ ...(one as object) })),
    owner: typeof stored.owner === 'string' ? stored.owner : undefined,
    askedForPin: typeof stored.askedForPin === 'number' ? stored.askedForPin : undefined,
    bookSpeed: typeof stored.bookSpeed === 'number' ? stored.bookSpeed : undefined,
    volume: isVolume(stored.volume) ? stored.volume : undefined,
    quality:
      typeof stored.quality === 'number'
        ? stored.quality
        : oneOf(['original'] as const, stored.quality),
    slowLine: (stored.slowLine ?? undefined) as Preferences['slowLine'],
  }
}

const isVolume = (stored: unknown): stored is number =>
  typeof stored === 'number' && stored > 0 && stored <= 1

const listOf = (stored: unknown): unknown[] => (Array.isArray(stored) ? stored : [])

function parseOwn({ viewer, searcher, searches, language }: Record<string, unknown>): Own {
  // Before there were profiles, `searcher` had the id of the person.
  const person = typeof searcher === 'number' ? String(searcher) : undefined
  return {
    viewer: typeof viewer === 'string' ? viewer : person,
    searches: listOf(searches).filter((one) => typeof one === 'string'),
    language: typeof language === 'string' ? language : undefined,
  }
}

export const preferences = new Store(parsePreferences(null, ''))

const isTvLayout = () => preferences.get().layout === 'tv'

/** True in the layout for televisions, which has only what a viewer needs. */
export const useTvLayout = () => useSyncExternalStore(preferences.subscribe, isTvLayout)

/** Reads the stored preferences, and keeps the page's layout, theme and text size as they say. */
export function applyPreferences(): void {
  preferences.subscribe(() => {
    const { layout, theme, textSize } = preferences.get()
    // The TV layout has its own colours and sizes.
    const look = layout === 'tv' ? { theme: 'dark', textSize: 'normal' } : { theme, textSize }
    Object.assign(document.documentElement.dataset, { layout, ...look })
  })
  // Another tab has changed them. A page that the browser has kept for Back gets no such event.
  window.addEventListener('storage', readPreferences)
  window.addEventListener('pageshow', readPreferences)
  preferences.set(parsePreferences(null, navigator.userAgent))
  readPreferences()
}

/** Reads what other tabs have stored, and returns the preferences. */
export function readPreferences(): Preferences {
  const text = withStorage(() => localStorage.getItem(KEY))
  if (typeof text === 'string' && text !== JSON.stringify(preferences.get()))
    preferences.set(parsePreferences(text, navigator.userAgent))
  return preferences.get()
}

export function prefer(change: Partial<Preferences>): void {
  const next = { ...preferences.get(), ...change }
  withStorage(() => localStorage.setItem(KEY, JSON.stringify(next)))
  preferences.set(next)
}

/**
 * Makes a viewer the browser's, with their own preferences, and tells the other tabs. undefined
 * stands for a logout, which deletes the searches, the unsent places and the queues of all viewers.
 */
export function preferViewer(next: string | undefined): void {
  const { viewer, searches, language, others } = preferences.get()
  if (next === viewer) return
  const all = viewer === undefined ? others : [{ viewer, searches, language }, ...others]
  const rest = all.filter((one) => one.viewer !== next).slice(0, MOST_OTHERS)
  const fresh = { viewer: next, searches: [], language: undefined }
  if (next !== undefined)
    prefer({ ...fresh, ...all.find((one) => one.viewer === next), others: rest })
  else prefer({ ...fresh, others: rest.map((one) => ({ ...one, searches: [] })), owner: undefined })
  if (next === undefined) forgetKept()
}

/** What the browser keeps for each viewer until a logout. It has ids, but no titles. */
type KeptKey = 'places' | 'queue'

const KEPT = 'teleplay-kept-'
/** What a full or forbidden storage has not taken. */
const unstored = new Map<string, unknown>()

export function readKept(viewer: string, key: KeptKey): unknown {
  const name = `${KEPT}${key}-${viewer}`
  if (unstored.has(name)) return unstored.get(name)
  return withStorage((): unknown => JSON.parse(localStorage.getItem(name) ?? 'null'))
}

/** It keeps nothing after a logout, which may have happened in another tab. */
export function writeKept(viewer: string, key: KeptKey, value: unknown): void {
  if (readPreferences().viewer === undefined) return
  const name = `${KEPT}${key}-${viewer}`
  unstored.set(name, value)
  withStorage(() => {
    localStorage.setItem(name, JSON.stringify(value ?? null))
    unstored.delete(name)
  })
}

function forgetKept(): void {
  unstored.clear()
  withStorage(() => {
    for (const name of Object.keys(localStorage))
      if (name.startsWith(KEPT)) localStorage.removeItem(name)
  })
}

/** The values that one tab keeps, also when it is reloaded. */
type TabKey = 'left' | 'history' | 'language' | 'film'

export const readTab = (key: TabKey) =>
  withStorage((): unknown => JSON.parse(sessionStorage.getItem(`teleplay-${key}`) ?? 'null'))

export function writeTab(key: TabKey, value: unknown): void {
  withStorage(() => sessionStorage.setItem(`teleplay-${key}`, JSON.stringify(value)))
}

/** A browser may forbid storage. Then the preferences last until the page is closed. */
function withStorage<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}
