import { useQuery } from '@tanstack/react-query'
import { Bot, Globe, HardDrive, Lock, ToggleRight } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Group, Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { serverSettingTexts as texts } from '@/lib/texts/admin/server-settings'
import { useDelayed } from '@/lib/use-delayed'
import { serverSettingsQuery } from '../api/server-settings'
import { HttpsSteps } from './https-setting'
import { isLimit, LineLimits } from './line-limits'
import {
  type Intent,
  ServerSettingDialog,
  type Setting,
  type Started,
} from './server-setting-dialog'
import styles from './settings-page.module.css'

/** A node gives up a new value after two minutes, and then starts once more. */
const LONGEST_RESTART_MS = 180_000

const icons = { switch: ToggleRight, address: Globe, size: HardDrive, bots: Bot, https: Lock }

const needsRestart = (setting: Schemas['ServerSetting']): setting is Setting => !isLimit(setting)

/** The settings that the nodes list. */
export function ServerSettings() {
  const settings = useQuery(serverSettingsQuery).data?.settings
  if (!settings?.length) return null
  return (
    <>
      <LineLimits limits={settings.filter(isLimit)} />
      <Group title={texts.title} hint={texts.hint}>
        <Rows>
          {settings.filter(needsRestart).map((setting) => (
            <SettingRows key={setting.name + setting.node_id} setting={setting} />
          ))}
        </Rows>
      </Group>
    </>
  )
}

function SettingRows({ setting }: { setting: Setting }) {
  const { kind, title, node_name, value, fixed, bots = [], last_change: last } = setting
  const [intent, setIntent] = useState<Intent>()
  const [started, setStarted] = useState<Started>()
  // The list has only a node's last change, so the end of this one is remembered.
  if (started && last?.id === started.id && last.state !== started.state) {
    setStarted({ ...started, ...last })
  }
  const restarting = started?.state === 'restarting' || last?.state === 'restarting'
  const failed = !restarting && last?.state === 'failed'
  const late = useDelayed(restarting, LONGEST_RESTART_MS)
  const name = node_name ? texts.ofMachine(title, node_name) : title

  const button = (wanted: Intent) =>
    !fixed && (
      <Button
        aria-label={texts.action(wanted.action, wanted.name)}
        onClick={() => setIntent(wanted)}
      >
        {wanted.action}
      </Button>
    )

  const below = (
    <>
      {fixed && !restarting && <p>{value || kind === 'bots' ? texts.fixed(fixed) : fixed}</p>}
      <div aria-live="polite">
        {restarting && (late ? texts.late : texts.restarting)}
        {restarting && started?.address && <p>{texts.newAddress(started.address)}</p>}
        {!restarting && !failed && started?.state === 'done' && kind !== 'https' && texts.done}
      </div>
      {failed && (
        <div role="alert" className={styles.problem}>
          {texts.failed(last.problem)}
        </div>
      )}
    </>
  )

  return (
    <>
      <Row icon={icons[kind]} name={name} facts={[shownValue(setting)]} below={below}>
        {button({ name, ...actionOf(setting) })}
        {intent && (
          <ServerSettingDialog
            {...{ setting, intent }}
            onStarted={setStarted}
            onClose={() => setIntent(undefined)}
          />
        )}
      </Row>
      {setting.https && value !== '' && !restarting && (
        <HttpsSteps state={setting.https}>
          {button({ name, action: texts.turnOff, change: { off: true } })}
        </HttpsSteps>
      )}
      {bots.map(({ id, username }) => (
        <Row key={id} icon={Bot} name={texts.bot(id, username)} facts={[texts.helper]}>
          {button({
            name: texts.bot(id, username),
            action: texts.remove,
            change: { remove_bot: id },
          })}
        </Row>
      ))}
    </>
  )
}

function actionOf({ kind, value }: Setting): Omit<Intent, 'name'> {
  if (kind === 'https' && value === '') return { action: texts.turnOn }
  if (kind !== 'switch') return { action: kind === 'bots' ? texts.add : texts.change }
  return value === 'on'
    ? { action: texts.turnOff, change: { value: 'off' } }
    : { action: texts.turnOn, change: { value: 'on' } }
}

function shownValue({ kind, value, bots, fixed }: Setting): string {
  if (kind === 'https') return value || (fixed ? '' : texts.off)
  if (kind === 'bots') return bots?.length ? texts.bots(bots.length) : texts.noBots
  if (kind === 'address' || value === '') return value
  if (kind === 'size' && value !== '0') return formatSize(Number(value))
  return value === 'on' ? texts.on : texts.off
}
