import { Circle, CircleAlert, CircleCheck, CircleEllipsis } from 'lucide-react'
import type { ReactNode } from 'react'
import { Field } from '@/components/ui/field'
import type { Schemas } from '@/lib/api.gen'
import { httpsTexts as texts } from '@/lib/texts/admin/server-settings'
import styles from './https-setting.module.css'

const icons = { waiting: Circle, running: CircleEllipsis, done: CircleCheck, failed: CircleAlert }

interface StepsProps {
  state: Schemas['HttpsState']
  /** The button that turns it off. */
  children: ReactNode
}

/** How far a node's HTTPS is, and where to open it. It follows the setting's row, which is too narrow on a phone. */
export function HttpsSteps({ state: { steps, origin }, children }: StepsProps) {
  return (
    <li className={styles.progress}>
      <ol aria-label={texts.steps}>
        {steps.map(({ state, text }) => {
          const Icon = icons[state]
          return (
            <li key={text} data-state={state}>
              <Icon size={16} role="img" aria-label={texts.states[state]} />
              <span>{text}</span>
            </li>
          )
        })}
      </ol>
      {origin && (
        <p>
          {texts.open} <ExternalLink href={origin}>{origin}</ExternalLink> {texts.ifBlocked}
        </p>
      )}
      {children}
    </li>
  )
}

export interface HttpsInput {
  value: string
  token: string
  address: string
}

interface FieldsProps {
  input: HttpsInput
  /** The node has a token already. */
  isOn: boolean
  readOnly: boolean
  onChange: (input: HttpsInput) => void
}

/** Says how to get a name and a token, and asks for them. */
export function HttpsFields({ input, isOn, readOnly, onChange }: FieldsProps) {
  const field = (key: keyof HttpsInput, placeholder: string) => (
    <Field
      label={texts.fields[key]}
      value={input[key]}
      {...{ placeholder, readOnly }}
      autoCapitalize="none"
      autoComplete="off"
      spellCheck={false}
      onChange={(event) => onChange({ ...input, [key]: event.target.value })}
    />
  )
  return (
    <>
      <ol>
        <li>
          {texts.logIn} <ExternalLink href="https://www.duckdns.org/">{texts.site}</ExternalLink>
        </li>
        <li>{texts.addName}</li>
        <li>{texts.copy}</li>
      </ol>
      {field('value', texts.exampleName)}
      {field('token', isOn ? texts.sameToken : '')}
      {field('address', texts.automatic)}
      <p>
        {texts.accepts}{' '}
        <ExternalLink href="https://letsencrypt.org/repository/">{texts.terms}</ExternalLink>{' '}
        {texts.isPublic}
      </p>
    </>
  )
}

function ExternalLink({ href, children }: { href: string; children: string }) {
  return (
    <>
      <a className={styles.link} href={href} target="_blank" rel="noreferrer">
        {children}
      </a>
      .
    </>
  )
}
