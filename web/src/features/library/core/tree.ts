import { ROOT } from '@/config/paths'

interface Node {
  id: number
  parent_id: number | null
}

interface Index<T> {
  byId: Map<number, T>
  children: Map<number, T[]>
}

const indexes = new WeakMap<Node[], Index<Node>>()

/** A library may have thousands of folders, so each list of them is indexed once. */
function indexOf<T extends Node>(all: T[]): Index<T> {
  let index = indexes.get(all)
  if (index === undefined) {
    index = { byId: new Map(), children: new Map() }
    for (const folder of all) {
      const siblings = index.children.get(folder.parent_id ?? ROOT) ?? []
      siblings.push(folder)
      index.children.set(folder.parent_id ?? ROOT, siblings)
      index.byId.set(folder.id, folder)
    }
    indexes.set(all, index)
  }
  return index as Index<T>
}

export function folderById<T extends Node>(all: T[], id: number | undefined): T | undefined {
  return id === undefined ? undefined : indexOf(all).byId.get(id)
}

/** The folders directly in one, in the order of the list. */
export function childrenOf<T extends Node>(all: T[], id: number): T[] {
  return indexOf(all).children.get(id) ?? []
}

/** The way from the root down to a folder and with it; undefined if it is not in the list. */
export function pathTo<T extends Node>(all: T[], id: number): T[] | undefined {
  const path: T[] = []
  for (let at = id; at !== ROOT;) {
    const folder = folderById(all, at)
    if (folder === undefined || path.includes(folder)) return undefined
    path.unshift(folder)
    at = folder.parent_id ?? ROOT
  }
  return path
}

/** All folders as a tree laid flat, each with its depth. */
export function flatTree<T extends Node>(
  all: T[],
  from = ROOT,
  depth = 0,
): { folder: T; depth: number }[] {
  return childrenOf(all, from).flatMap((folder) => [
    { folder, depth },
    ...flatTree(all, folder.id, depth + 1),
  ])
}
