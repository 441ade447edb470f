import { useMutation } from '@tanstack/react-query'
import { useLateFailure } from '@/components/ui/use-late-failure'

/** The change that a dialog makes. The dialog shows a failure. If it has been closed meanwhile, a toast does. */
export function useSave<Result, Input = void>(mutationFn: (input: Input) => Promise<Result>) {
  return useMutation({ mutationFn, onError: useLateFailure() })
}
