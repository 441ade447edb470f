import type { QueryClient } from '@tanstack/react-query'
import { type Target, workIdsOf } from '../core/target'
import { itemsBehind, worksToRead } from '../core/titles'
import { workQuery } from './works'

/** Reads what some cards stand for, and the works among that. It returns undefined if nothing must be read. */
export function readWorks(client: QueryClient, cards: Target) {
  const ids = worksToRead(cards)
  if (ids.length === 0) return undefined
  return Promise.all(ids.map((id) => client.query(workQuery(id)))).then((read) => {
    const target = { ...cards, items: cards.items.flatMap((item) => itemsBehind(item, read)) }
    const whole = new Set(workIdsOf(target))
    return { target, works: read.filter(({ id }) => whole.has(id)) }
  })
}
