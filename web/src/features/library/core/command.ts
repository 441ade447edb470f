import type { LucideIcon } from 'lucide-react'
import type { Keep, Keepable } from '@/lib/keeps'
import type { Folder, MediaFile } from '@/lib/media-file'
import type { Preferences } from '@/lib/preferences'
import type { Entry, Item, Offer } from './item'
import type { Question } from './question'
import type { Target } from './target'

/** The list that is on the screen. */
export interface List {
  /** The folder whose content it shows. */
  folder?: number
  selection?: Target
  /** The selection is about to change, so commands must not act on it yet. */
  selecting: boolean
  isSelected: (entry: Entry) => boolean
  toggle: (entry: Entry) => void
  selectAll: () => void
  selectNone: () => void
  /** Missing if the list has only one look. */
  show?: (view: Preferences['view']) => void
}

/** What commands can make the app do. */
export interface Actions {
  go: (address: string) => void
  ask: (question: Question) => void
  remove: (target: Target) => void
  mark: (target: Target, marks: { favorite?: boolean; watched?: boolean }) => void
  dismiss: (file: MediaFile, offer: Offer) => void
  copyLink: (address: string) => void
  download: (target: Target) => void
  keep: (wanted: Keepable, name: string) => void
  stopKeeping: (keep: Keep) => void
  sendAgain: (file: MediaFile) => void
  queue: (songs: MediaFile[], where: 'next' | 'last') => void
  openInVLC: (item: Item) => void
  copyStreamLink: (file: MediaFile) => void
  focusSearch: () => void
}

/** Everything that decides which commands there are, and what they act on. */
export interface Situation {
  actions: Actions
  me: number
  /** The login can only watch. */
  watchOnly?: boolean
  /** What this person keeps at home. */
  keeps: Keep[]
  /** The card that has the focus, or whose menu is open. */
  entry?: Entry
  target?: Target
  list?: List
  /** The open folder, unless it is the root. */
  folder?: Folder
  undo?: () => void
}

/** Menus, the palette, the help and the keys are all made from commands. */
export interface Command {
  id: string
  label: string
  group: 'item' | 'list' | 'app'
  /** As keyName writes them; "g h" is one key after the other. */
  keys?: string[]
  icon?: LucideIcon
  danger?: boolean
  /** It changes the library, or leads to a screen for that. A login that can only watch lacks it. */
  changes?: boolean
  /** Returns what the command does in this situation; undefined if it is not available. */
  when: (situation: Situation) => (() => void) | undefined
}

export type InGroup = Omit<Command, 'group'>
