import { ApiError } from '@/lib/api-error'
import styles from './setup.module.css'

/** What is wrong with an answer, in the server's words. */
export function Problem({ error }: { error: unknown }) {
  if (!error) return null
  return (
    <p role="alert" className={styles.problem}>
      {error instanceof ApiError && !['unreachable', 'unknown'].includes(error.code)
        ? error.detail
        : 'TelePlay does not answer. Check that it is running, and try again.'}
    </p>
  )
}
