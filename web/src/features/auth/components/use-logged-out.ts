import { useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { paths } from '@/config/paths'
import { forgetSession } from '@/lib/session'

/** Returns the function to call when the person has ended this browser's login. */
export function useLoggedOut(): () => void {
  const client = useQueryClient()
  const navigate = useNavigate()
  return () => {
    forgetSession()
    void navigate({ to: paths.login }).then(() => client.clear())
  }
}
