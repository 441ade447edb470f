import { useQueryClient } from '@tanstack/react-query'
import { CalendarDays, Gauge, Moon } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Group, Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { formatSize } from '@/lib/format'
import { limitTexts as texts, serverSettingTexts } from '@/lib/texts/admin/server-settings'
import { serverSettingsQuery, useChangeSetting } from '../api/server-settings'
import styles from './settings-page.module.css'

const icons = { rate: Gauge, amount: CalendarDays, hours: Moon }
const bytesIn = { 'Mbit/s': 125_000, 'MB/s': 2 ** 20, GB: 2 ** 30 }
const speedUnits = (['Mbit/s', 'MB/s'] as const).map((unit) => ({ value: unit, text: unit }))

type Unit = keyof typeof bytesIn
type Limit = Schemas['ServerSetting'] & { kind: keyof typeof icons }

export const isLimit = (setting: Schemas['ServerSetting']): setting is Limit =>
  setting.kind in icons

const inUnit = (bytes: string, unit: Unit) =>
  String(Number((Number(bytes) / bytesIn[unit]).toPrecision(4)))

function shownValue({ kind, value }: Limit): string {
  const [from = '', until = ''] = value.split('-')
  if (kind === 'hours') return texts.hours(from, until)
  if (value === '0') return texts.none
  const size = formatSize(Number(value))
  return kind === 'rate' ? texts.rate(inUnit(value, 'Mbit/s'), size) : texts.amount(size)
}

/** The settings for background traffic, which change without a restart. */
export function LineLimits({ limits }: { limits: Limit[] }) {
  const [open, setOpen] = useState<string>()
  if (limits.length === 0) return null
  return (
    <Group title={texts.title} hint={texts.hint}>
      <Rows>
        {limits.map((limit) => (
          <Row
            key={limit.name}
            icon={icons[limit.kind]}
            name={limit.title}
            facts={[shownValue(limit)]}
            below={limit.fixed ? <p>{serverSettingTexts.fixed(limit.fixed)}</p> : undefined}
          >
            {!limit.fixed && (
              <Button
                aria-label={serverSettingTexts.action(serverSettingTexts.change, limit.title)}
                onClick={() => setOpen(limit.name)}
              >
                {serverSettingTexts.change}
              </Button>
            )}
            {open === limit.name && (
              <LimitDialog limit={limit} onClose={() => setOpen(undefined)} />
            )}
          </Row>
        ))}
      </Rows>
    </Group>
  )
}

function LimitDialog({ limit, onClose }: { limit: Limit; onClose: () => void }) {
  const { name, kind, value } = limit
  const [unit, setUnit] = useState<Unit>(kind === 'rate' ? 'Mbit/s' : 'GB')
  const [typed, setTyped] = useState(
    kind === 'hours' ? value.split('-') : [value === '0' ? '' : inUnit(value, unit)],
  )
  const [notANumber, setNotANumber] = useState(false)
  const { mutate, reset, error, isPending } = useChangeSetting()
  const client = useQueryClient()

  function send(change: { value: string } | { off: true }) {
    const onSuccess = () => {
      void client.invalidateQueries({ queryKey: serverSettingsQuery.queryKey })
      onClose()
    }
    mutate({ name, ...change }, { onSuccess })
  }

  function submit() {
    if (isPending) return
    const text = typed.join('-').trim()
    if (kind === 'hours') send({ value: text })
    else if (text === '') send({ off: true })
    // A comma before three digits may separate thousands, so it is not guessed.
    else if (!/^\d{0,6}(\.\d+|,\d\d?)?$/.test(text)) setNotANumber(true)
    else send({ value: String(Math.round(Number(text.replace(',', '.')) * bytesIn[unit])) })
  }

  const field = (at: number, label: string) => (
    <Field
      label={label}
      value={typed[at]}
      inputMode={kind === 'hours' ? 'numeric' : 'decimal'}
      placeholder={kind === 'hours' ? undefined : texts.none}
      error={notANumber ? texts.notANumber : undefined}
      readOnly={isPending}
      onChange={(event) => {
        setTyped(typed.map((text, i) => (i === at ? event.target.value : text)))
        setNotANumber(false)
        reset()
      }}
    />
  )

  return (
    <Dialog
      title={limit.title}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button disabled={isPending} onClick={onClose}>
            {serverSettingTexts.cancel}
          </Button>
          <Button look="primary" type="submit" aria-disabled={isPending}>
            {texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <p>{limit.about}</p>
        {field(0, { rate: texts.speedIn(unit), amount: texts.amountIn, hours: texts.from }[kind])}
        {kind === 'rate' && (
          <Choice<Unit> label={texts.unit} options={speedUnits} value={unit} onChange={setUnit} />
        )}
        {kind === 'hours' ? field(1, texts.until) : <p>{texts.emptyIsNone}</p>}
        {error && (
          <p role="alert" className={styles.problem}>
            {errorLine(error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
