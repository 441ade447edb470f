import { useMutation } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { toastError } from '@/components/ui/toast'

/** The change that a dialog makes. The dialog shows a failure. If it has been closed meanwhile, a toast does. */
export function useSave<Result, Input = void>(mutationFn: (input: Input) => Promise<Result>) {
  const isOpen = useRef(false)
  useEffect(() => {
    isOpen.current = true
    return () => {
      isOpen.current = false
    }
  }, [])
  return useMutation({
    mutationFn,
    onError: (error) => {
      if (!isOpen.current) toastError(error)
    },
  })
}
