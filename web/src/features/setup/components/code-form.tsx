import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { WithCode } from '@/components/ui/with-code'
import { setupTexts } from '@/lib/texts/admin/setup'
import { Problem } from './problem'
import styles from './setup.module.css'

interface CodeFormProps {
  /** What the server asks for. The form keeps the first one. */
  request?: string
  error: unknown
  busy: boolean
  onCode: (code: string) => void
}

/** Asks for the code, which only the operator of the machine can read. */
export function CodeForm({ request, error, busy, onCode }: CodeFormProps) {
  const [firstRequest] = useState(request)
  const [code, setCode] = useState('')
  return (
    <form
      className={styles.page}
      onSubmit={(event) => {
        event.preventDefault()
        onCode(code)
      }}
    >
      <h1 className={styles.title}>{setupTexts.title}</h1>
      {firstRequest && <p>{firstRequest}</p>}
      <p>{setupTexts.codeIs}</p>
      <ul className={styles.instructions}>
        {setupTexts.codePlaces.map((place) => (
          <li key={place}>
            <WithCode text={place} />
          </li>
        ))}
      </ul>
      <Field
        label={setupTexts.code}
        required
        autoFocus
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
      <Problem error={error} />
      <div className={styles.buttons}>
        <Button type="submit" look="primary" disabled={busy}>
          {setupTexts.begin}
        </Button>
      </div>
    </form>
  )
}
