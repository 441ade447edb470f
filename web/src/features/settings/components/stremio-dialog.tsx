import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { KeyRound } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, buttonClass, ButtonLink } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Rows } from '@/components/ui/rows'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { commonTexts } from '@/lib/texts/common'
import { deviceTexts, stremioTexts as texts } from '@/lib/texts/devices'
import { connectTexts } from '@/lib/texts/settings'
import { isWatchOnly } from '@/lib/viewer'
import { useAddAppPassword } from '../api/account'
import { httpsOriginQuery } from '../api/devices'
import { addOnAddress, installLink, localOrigin } from '../core/stremio'
import { CopyRow } from './copy-row'
import { ProfileChoice } from './profile-choice'
import styles from './settings-page.module.css'

const name = connectTexts.devices.stremio

/** Creates the address of the add-on, or says what the server lacks for that. */
export function StremioDialog({ me, onClose }: { me: Schemas['User']; onClose: () => void }) {
  return (
    <Dialog
      wide
      title={name}
      onClose={onClose}
      actions={<Button onClick={onClose}>{commonTexts.close}</Button>}
    >
      <div className={styles.form}>
        <p>{texts.about}</p>
        <Answered query={useQuery(httpsOriginQuery)}>
          {({ origin }) => {
            if (isWatchOnly(me)) return <p className={styles.summary}>{deviceTexts.cannotCreate}</p>
            const usable = origin ?? localOrigin(location)
            return (
              <>
                {origin === null && <NeedsHTTPS admin={me.admin} worksHere={!!usable} />}
                {usable && <AddOn me={me} origin={usable} />}
              </>
            )
          }}
        </Answered>
        <p>{texts.stored}</p>
        <p>{texts.limits}</p>
      </div>
    </Dialog>
  )
}

function NeedsHTTPS({ admin, worksHere }: { admin: boolean; worksHere: boolean }) {
  return (
    <>
      <p className={styles.summary}>
        {texts.needsHTTPS} {worksHere && texts.onlyHere}
      </p>
      {admin && (
        <div>
          <Link to={paths.server} hash="settings" className={buttonClass({})}>
            {deviceTexts.toSwitch}
          </Link>
        </div>
      )}
    </>
  )
}

function AddOn({ me, origin }: { me: Schemas['User']; origin: string }) {
  const [profile, setProfile] = useState(me.profile?.id ?? null)
  const add = useAddAppPassword()
  const address = add.data && addOnAddress(origin, add.data.password)

  function create() {
    if (!add.isPending) add.mutate({ name, scope: 'stremio', profile_id: profile })
  }

  return (
    <>
      {!address && <ProfileChoice me={me} value={profile} onChange={setProfile} />}
      <Rows>
        <CopyRow
          icon={KeyRound}
          text={address ?? texts.address}
          fact={address ? texts.addressHint : origin}
          label={address ? deviceTexts.copyAddress : texts.create}
          onCreate={address ? undefined : create}
        />
      </Rows>
      {address && (
        <div>
          <ButtonLink look="primary" href={installLink(address)}>
            {texts.install}
          </ButtonLink>
        </div>
      )}
      {add.error && (
        <p role="alert" className={styles.problem}>
          {errorLine(add.error)}
        </p>
      )}
      <ol>
        {texts.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
    </>
  )
}
