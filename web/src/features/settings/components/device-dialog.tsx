import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Globe, KeyRound, Send } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, buttonClass, ButtonLink } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Row, Rows } from '@/components/ui/rows'
import { WithCode } from '@/components/ui/with-code'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { botInfoQuery } from '@/lib/bot-info'
import { errorLine } from '@/lib/error-words'
import { knownName } from '@/lib/name-of'
import { useProfiles } from '@/lib/profiles'
import { appTexts, commonTexts } from '@/lib/texts/common'
import { deviceTexts as texts } from '@/lib/texts/devices'
import { connectTexts } from '@/lib/texts/settings'
import { isWatchOnly } from '@/lib/viewer'
import { useAddAppPassword } from '../api/account'
import { jellyfinAppsQuery } from '../api/devices'
import { isLocal } from '../core/server-address'
import { type Device, waysOf } from '../core/ways'
import { AndroidApp } from './android-app'
import { CopyRow } from './copy-row'
import { ProfileChoice } from './profile-choice'
import styles from './settings-page.module.css'

interface DeviceDialogProps {
  device: Device
  me: Schemas['User']
  onClose: () => void
}

/** Shows the apps of a device, and for the chosen one the address, the login and the steps. */
export function DeviceDialog({ device, me, onClose }: DeviceDialogProps) {
  const name = connectTexts.devices[device]
  const [chosen, setChosen] = useState(0)
  const [profile, setProfile] = useState(me.profile?.id ?? null)
  // The password is shown only once, so it stays when another app is chosen.
  const add = useAddAppPassword()
  const password = add.data?.password
  const ways = waysOf(device, location, password)
  const way = ways[chosen] ?? ways[0]
  const owner = useProfiles().find(({ id }) => id === add.data?.profile_id)?.name ?? knownName(me)
  const needsPassword = way.login === 'password'
  const offersPassword = needsPassword && !isWatchOnly(me)

  function create() {
    if (!add.isPending) add.mutate({ name, scope: 'watch', short: true, profile_id: profile })
  }

  const instructions = (
    <>
      {way.warning && <p className={styles.summary}>{way.warning}</p>}
      {offersPassword && password === undefined && (
        <ProfileChoice me={me} value={profile} onChange={setProfile} />
      )}
      <Rows>
        <CopyRow
          key={way.path}
          icon={Globe}
          text={location.origin + way.path}
          fact={texts.address}
          label={texts.copyAddress}
        />
        {way.login === 'quick-connect' && <BotRow />}
        {offersPassword && (
          <CopyRow
            icon={KeyRound}
            text={password ?? texts.password}
            fact={password === undefined ? texts.passwordHint : texts.shownOnce(owner)}
            label={password === undefined ? texts.createPassword : texts.copyPassword}
            onCreate={password === undefined ? create : undefined}
          />
        )}
      </Rows>
      {offersPassword && add.error && (
        <p role="alert" className={styles.problem}>
          {errorLine(add.error)}
        </p>
      )}
      {needsPassword && !offersPassword && <p className={styles.summary}>{texts.cannotCreate}</p>}
      {isLocal(location) && (
        <p className={styles.summary}>{texts.localAddress(location.hostname)}</p>
      )}
      <ol>
        {way.steps.map((step) => (
          <li key={step}>
            <WithCode text={step} />
          </li>
        ))}
      </ol>
      {way.path === '/app' && <AndroidApp phone={device === 'androidPhone'} />}
      {way.note && <p>{way.note}</p>}
    </>
  )

  return (
    <Dialog
      wide
      title={name}
      onClose={onClose}
      actions={<Button onClick={onClose}>{commonTexts.close}</Button>}
    >
      <div className={styles.form}>
        {ways.length > 1 && (
          <div>
            <Choice
              label={texts.app}
              options={ways.map(({ app }, value) => ({ value, text: app }))}
              value={chosen}
              onChange={setChosen}
            />
          </div>
        )}
        {way.path === '/jellyfin' ? (
          <IfServed
            mayTurnOn={me.admin && !isWatchOnly(me)}
            instead={ways.find(({ path }) => path !== '/jellyfin')?.app}
          >
            {instructions}
          </IfServed>
        ) : (
          instructions
        )}
      </div>
    </Dialog>
  )
}

interface IfServedProps {
  instead?: string
  mayTurnOn: boolean
  children: ReactNode
}

/** Shows its content if the server lets Jellyfin's apps connect, and otherwise what to do. */
function IfServed({ instead, mayTurnOn, children }: IfServedProps) {
  return (
    <Answered query={useQuery(jellyfinAppsQuery)}>
      {(state) =>
        state === 'on' ? (
          children
        ) : (
          <>
            <p role="alert" className={styles.summary}>
              <WithCode text={texts.jellyfin[state]} /> {instead && texts.instead(instead)}
            </p>
            {state === 'off' && mayTurnOn && (
              <div>
                <Link to={paths.server} hash="settings" className={buttonClass({})}>
                  {texts.toSwitch}
                </Link>
              </div>
            )}
          </>
        )
      }
    </Answered>
  )
}

function BotRow() {
  const bot = useQuery(botInfoQuery).data?.username
  if (!bot) return null
  return (
    <Row icon={Send} name={`@${bot}`} facts={[texts.bot]}>
      <ButtonLink
        href={`https://t.me/${bot}`}
        target="_blank"
        rel="noreferrer"
        aria-label={appTexts.openTelegram}
      >
        {texts.open}
      </ButtonLink>
    </Row>
  )
}
