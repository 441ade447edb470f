import { useMutation } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import { isForbidden, isSignedOut } from '@/lib/api-error'
import { call } from '@/lib/http'

/** Ends this session. One that is dead already counts as ended. The refusal for a `removed` person deletes the cookies. */
export function useLogout(onDone: () => void, { removed = false } = {}) {
  return useMutation({
    mutationFn: async () => {
      try {
        await call('POST /api/auth/logout', {})
      } catch (error) {
        if (!isSignedOut(error) && !(removed && isForbidden(error))) throw error
      }
    },
    onSuccess: onDone,
    onError: toastError,
  })
}
