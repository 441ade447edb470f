import { useMutation } from '@tanstack/react-query'
import { Check, ExternalLink, TriangleAlert } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Button, ButtonLink } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { QrCode } from '@/components/ui/qr-code'
import { setupTexts } from '@/lib/texts/admin/setup'
import { type Answer, answer, goBack, type Step } from '../api/setup'
import { BugReport } from './bug-report'
import { Problem } from './problem'
import { Report } from './report'
import styles from './setup.module.css'

/** One step: its instructions, and fields to fill in or choices to press. */
export function StepForm({ step, onStep }: { step: Step; onStep: (next: Step) => unknown }) {
  const [typed, setTyped] = useState<Record<string, string>>({})
  const send = useMutation({
    mutationFn: (given: Answer | 'back') =>
      given === 'back' ? goBack(step.step) : answer(step.step, given),
    onSuccess: onStep,
  })
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])

  const { other, other_first: otherFirst, working } = step
  const busy = send.isPending || working !== undefined
  const values: Record<string, string> = {}
  for (const { name, value } of step.fields ?? []) values[name] = typed[name] ?? value
  const otherButton = other && !working && (
    <Button
      look={otherFirst ? 'primary' : 'quiet'}
      disabled={busy}
      onClick={() => send.mutate({ choice: other.value })}
    >
      {other.label}
    </Button>
  )
  return (
    <form
      className={styles.page}
      aria-busy={send.isPending}
      onSubmit={(event) => {
        event.preventDefault()
        send.mutate({ values })
      }}
    >
      <Progress step={step} />
      <h1 ref={heading} tabIndex={-1} className={styles.title}>
        {step.title}
      </h1>
      {step.report && <Report lines={step.report} />}
      <Instructions step={step} />
      {step.warning && (
        <p className={styles.warning}>
          <TriangleAlert size={20} aria-hidden="true" />
          <span>{step.warning}</span>
        </p>
      )}
      {step.fields?.map(({ name, label }) => (
        <Field
          key={name}
          label={label}
          spellCheck={false}
          autoCapitalize="off"
          value={values[name]}
          onChange={(event) => setTyped({ ...typed, [name]: event.target.value })}
        />
      ))}
      {step.waiting && (
        <div className={styles.choices} aria-live="polite">
          {step.choices?.map(({ value, label }) => (
            <Button
              key={value}
              look="primary"
              className={styles.choice}
              disabled={send.isPending}
              onClick={() => send.mutate({ choice: value })}
            >
              <bdi>{label}</bdi>
            </Button>
          )) ?? <p className={styles.waiting}>{step.waiting} …</p>}
        </div>
      )}
      {working && (
        <div className={styles.working}>
          <p role="status">{working} …</p>
          <p className={styles.waiting}>{setupTexts.continues}</p>
        </div>
      )}
      {!send.isPending && <Problem error={send.error ?? step.problem} />}
      <div className={styles.buttons}>
        {otherFirst && otherButton}
        {step.button && (
          <Button type="submit" look={otherFirst ? 'quiet' : 'primary'} disabled={busy}>
            {send.isPending ? setupTexts.testing : step.button}
          </Button>
        )}
        {!otherFirst && otherButton}
        {step.step > 1 && !step.no_back && (
          <Button disabled={send.isPending} onClick={() => send.mutate('back')}>
            {working ? setupTexts.stop : setupTexts.back}
          </Button>
        )}
      </div>
      <BugReport />
    </form>
  )
}

function Progress({ step }: { step: Step }) {
  return (
    <div className={styles.progress}>
      <ul className={styles.results} aria-label={setupTexts.finishedSteps}>
        {step.results.map((result) => (
          <li key={result}>
            <Check size={16} aria-hidden="true" />
            <bdi>{result}</bdi>
          </li>
        ))}
      </ul>
      {setupTexts.progress(step.step, step.steps)}
    </div>
  )
}

function Instructions({ step: { text, link } }: { step: Step }) {
  const [first, ...rest] = text ?? []
  if (!link) return text?.map((line) => <p key={line}>{line}</p>)
  return (
    <div className={styles.columns}>
      <div className={styles.page}>
        <p>{first}</p>
        <ol className={styles.instructions}>
          {rest.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ol>
        <div>
          <ButtonLink href={link.url} target="_blank" rel="noreferrer">
            <ExternalLink size={18} aria-hidden="true" />
            <span>{link.label}</span>
          </ButtonLink>
        </div>
      </div>
      {link.url.startsWith('https://t.me/') && (
        <div className={styles.qr}>
          <QrCode text={link.url} label={setupTexts.qrCode(link.label)} />
          {setupTexts.scan}
        </div>
      )}
    </div>
  )
}
