import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { Problem } from './problem'
import styles from './setup.module.css'

interface CodeFormProps {
  error: unknown
  busy: boolean
  onCode: (code: string) => void
}

/** Asks for the code, which only the operator of the machine can read. */
export function CodeForm({ error, busy, onCode }: CodeFormProps) {
  const [code, setCode] = useState('')
  return (
    <form
      className={styles.page}
      onSubmit={(event) => {
        event.preventDefault()
        onCode(code)
      }}
    >
      <h1 className={styles.title}>Set up TelePlay</h1>
      <p>TelePlay printed a code of six digits when it started. You find it:</p>
      <ul className={styles.instructions}>
        <li>in the terminal in which you started TelePlay,</li>
        <li>
          after installing the package, with <code>sudo journalctl -u teleplay</code>,
        </li>
        <li>
          with Docker, with <code>docker compose logs</code>,
        </li>
        <li>on a hosting platform, on the page with the logs.</li>
      </ul>
      <Field
        label="Code"
        required
        autoFocus
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
      <Problem error={error} />
      <div className={styles.buttons}>
        <Button type="submit" look="primary" disabled={busy}>
          Begin
        </Button>
      </div>
    </form>
  )
}
