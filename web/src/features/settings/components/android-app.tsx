import { useQuery } from '@tanstack/react-query'
import { ButtonLink } from '@/components/ui/button'
import { Buttons } from '@/components/ui/page'
import { QrCode } from '@/components/ui/qr-code'
import { WithCode } from '@/components/ui/with-code'
import { deviceTexts as texts } from '@/lib/texts/devices'
import { androidAppQuery } from '../api/devices'
import { androidLink } from '../core/server-address'
import styles from './settings-page.module.css'

/** Offers the Android app, and tells it the address of this server. */
export function AndroidApp({ phone }: { phone: boolean }) {
  const app = useQuery(androidAppQuery).data
  const link = phone ? androidLink(location) : undefined
  return (
    <>
      {app && <p>{app.available ? texts.offered(app.version) : texts.missing}</p>}
      <p>
        <WithCode text={texts.findsServer(location.origin)} /> {link && texts.scan}
      </p>
      {link && (
        <div className={styles.code}>
          <QrCode text={link} label={texts.androidCode} />
        </div>
      )}
      <Buttons>
        {app && (
          <ButtonLink href={`${location.origin}/app`}>
            {app.available ? texts.download : texts.whatToDo}
          </ButtonLink>
        )}
        {link && navigator.userAgent.includes('Android') && (
          <ButtonLink href={link}>{texts.openAndroid}</ButtonLink>
        )}
      </Buttons>
    </>
  )
}
