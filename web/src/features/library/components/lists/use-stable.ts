import { replaceEqualDeep } from '@tanstack/react-query'
import { useState } from 'react'

/** Returns the same object for as long as the value has the same content. */
export function useStable<T>(value: T): T {
  const [stable, setStable] = useState(value)
  const next = replaceEqualDeep(stable, value)
  if (next !== stable) setStable(next)
  return next
}
