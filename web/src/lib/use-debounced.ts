import { useEffect, useState } from 'react'

/** Returns the value once it has stayed the same for `ms`, and until then the one before. */
export function useDebounced<T extends string | number>(value: T, ms: number): T {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), ms)
    return () => clearTimeout(timer)
  }, [value, ms])
  return settled
}
