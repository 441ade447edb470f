import { expect, test } from 'vitest'
import { aFile, aFolder } from '@/testing/fixtures'
import type { Actions, List, Situation } from './command'
import { available, commands } from './commands'
import type { Item } from './item'

const ME = 7
const file = (more = {}): Item => ({ type: 'file', file: aFile(1, more) })
const folder = (more = {}): Item => ({ type: 'folder', folder: aFolder(2, 'Films', more) })
const received = folder({ access: 'add', shared: true })

const targets: Record<string, Item[]> = {
  'an own film': [file()],
  'a favourite that was watched': [file({ favorite: true, completed: true })],
  'a film of another person': [file({ user_id: 8 })],
  'an own folder': [folder()],
  'a folder that was shared with me': [received],
  'a folder inside that one': [folder({ access: 'add' })],
  'an own film and a shared folder': [file(), received],
}

function situationOf(items: Item[]): Situation {
  const list = { folder: 0 } as List
  return { actions: {} as Actions, me: ME, keeps: [], list, target: { items, unloaded: [] } }
}

test.each([
  [
    'an own film',
    'open tracks favourite add-to-list watched keep copy-link public-link stream-link download vlc details rename move regroup delete',
  ],
  [
    'a film of another person',
    'open tracks favourite add-to-list watched keep copy-link stream-link download vlc details',
  ],
  ['an own folder', 'open keep share copy-link public-link download vlc rename move delete'],
  ['a folder that was shared with me', 'open keep copy-link download vlc leave'],
  ['a folder inside that one', 'open keep copy-link download vlc'],
  ['an own film and a shared folder', 'download delete'],
])('the menu of %s has: %s', (name, ids) => {
  const menu = available(situationOf(targets[name] ?? [])).filter((one) => one.group === 'item')
  expect(menu.map((one) => one.id).join(' ')).toBe(ids)
})

test('a login that can only watch has no command that changes the library', () => {
  const ids = Object.values(targets).flatMap((items) =>
    available({ ...situationOf(items), watchOnly: true }).map((one) => one.id),
  )
  expect([...new Set(ids)].filter((id) => !id.startsWith('go-')).join(' ')).toBe(
    'open tracks favourite add-to-list watched copy-link stream-link download vlc details palette help unfavourite unwatched',
  )
  expect(ids).not.toContain('go-trash')
})

test.each(Object.entries(targets))('for %s, no key has two commands', (_, items) => {
  const keys = available(situationOf(items)).flatMap((one) => one.keys ?? [])
  expect(keys).toEqual([...new Set(keys)])
})

test('no key is also the first of two keys', () => {
  const keys = commands.flatMap((one) => one.keys ?? [])
  expect(keys.filter((key) => keys.some((other) => other.startsWith(`${key} `)))).toEqual([])
})
