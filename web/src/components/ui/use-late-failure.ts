import { useEffect, useRef } from 'react'
import { toastError } from './toast'

/** Returns a function that reports a failure in a toast if the dialog that would show it has been closed. */
export function useLateFailure(): (error: Error) => void {
  const closed = useRef(false)
  useEffect(() => {
    closed.current = false
    return () => void (closed.current = true)
  }, [])
  return (error) => {
    if (closed.current) toastError(error)
  }
}
