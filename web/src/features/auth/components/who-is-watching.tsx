import { Check, Lock } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Button } from '@/components/ui/button'
import { ProfilePicture } from '@/components/ui/profile-picture'
import { hasCode, isTransient } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { errorLine } from '@/lib/error-words'
import { nameOf } from '@/lib/name-of'
import { prefer, preferences } from '@/lib/preferences'
import { choosing, type Profile } from '@/lib/profiles'
import { useStore } from '@/lib/store'
import { authTexts } from '@/lib/texts/auth'
import { commonTexts } from '@/lib/texts/common'
import { chooserTexts as texts } from '@/lib/texts/profiles'
import { isWatchOnly, needsPinToLeave, viewerOf } from '@/lib/viewer'
import { useCurrentProfiles } from '../api/current-profiles'
import { useLogout } from '../api/logout'
import { useSwitchProfile } from '../api/switch-profile'
import { Entrance } from './entrance'
import { PinCheck, PinPad } from './pin-pad'
import { useKeys } from './use-keys'
import { useLoggedOut } from './use-logged-out'
import styles from './who-is-watching.module.css'

/** A profile, or without an id the person. */
type Viewer = Partial<Profile> & { name: string }

/** In ms: how often, and for how long, the page asks whether the parent has allowed a switch. */
const ASK_EVERY = 2_000
const ASK_FOR = 5 * 60_000

interface Props {
  me: Schemas['User']
  profiles: Profile[]
}

/** Lets people choose who watches in this browser, and asks for the PIN where it is needed. */
export function WhoIsWatching({ me, profiles }: Props) {
  useCurrentProfiles()
  const why = useStore(choosing)
  const isOwner = preferences.get().owner === viewerOf(me)
  // Unless somebody presses the box, the device stays whose it is.
  const [own, setOwn] = useState<boolean>()
  const [asked, setAsked] = useState<Viewer | 'logout'>()
  const [last, setLast] = useState(me.profile?.id)
  const logout = useLogout(useLoggedOut())
  const change = useSwitchProfile(enter)

  const [chosenAt, setChosenAt] = useState(0)
  const { mutate, variables, submittedAt } = change
  const repeated = asked === undefined && submittedAt - chosenAt >= ASK_EVERY
  const unanswered =
    hasCode(change.error, 'confirmation_required') || (repeated && isTransient(change.error))
  // After ASK_FOR the server's answer is shown, which says to choose the profile again.
  const waiting = unanswered && submittedAt - chosenAt <= ASK_FOR
  useEffect(() => {
    if (!waiting || variables === undefined) return
    const timer = setTimeout(() => mutate(variables), ASK_EVERY)
    return () => clearTimeout(timer)
  }, [waiting, mutate, variables, submittedAt])
  // The note stays while the request is repeated.
  const repeating = change.isPending && repeated

  const locked = me.locked === true
  const guarded = me.has_pin === true && (why !== 'logged-in' || locked || needsPinToLeave(me))
  // The server also asks for the PIN when a child chooses the profile of another child.
  const needsPin = ({ id, child }: Viewer) =>
    guarded && (!child || (needsPinToLeave(me) && id !== me.profile?.id))

  function enter(user: Schemas['User']) {
    if (own !== undefined) prefer({ owner: own ? viewerOf(user) : undefined })
    choosing.set('chosen')
  }

  function choose(viewer: Viewer) {
    if (change.isPending) return
    setLast(viewer.id)
    setChosenAt(() => Date.now())
    change.reset()
    if (needsPin(viewer)) setAsked(viewer)
    else if (viewer.id === me.profile?.id && !locked) enter(me)
    else
      change.mutate(
        { profile_id: viewer.id ?? null },
        {
          // The PIN may have been set a moment ago.
          onError: (error) => hasCode(error, 'pin_required') && setAsked(viewer),
        },
      )
  }

  function back() {
    change.reset()
    setAsked(undefined)
    if (why === 'logging-out') choosing.set('chosen')
  }

  // Back returns to the library, unless that would be a way around the PIN.
  const mayReturn = !guarded || needsPinToLeave(me) || isOwner
  useKeys((key) => {
    if (key !== 'Escape' || asked !== undefined || why !== 'switching') return false
    if (mayReturn) choosing.set('chosen')
    return true
  })

  if (asked === 'logout' || why === 'logging-out')
    return <PinCheck me={me} purpose={texts.toLogOut} onRight={logout.mutate} onCancel={back} />
  if (asked)
    return (
      <PinPad
        picture={<ProfilePicture {...asked} />}
        purpose={texts.toWatchAs(asked.name)}
        check={change}
        profile={asked.id}
        onCancel={back}
      />
    )

  const person = { name: me.first_name ?? nameOf(me) }
  const advise = !me.has_pin && !isWatchOnly(me) && profiles.some(({ child }) => child)
  return (
    <Entrance bare>
      <title>{commonTexts.pageTitle(texts.title)}</title>
      <div className={styles.screen} onClickCapture={ignoreRestOfDoubleClick}>
        <h1>{texts.title}</h1>
        <ul className={styles.viewers}>
          {[person, ...profiles].map((viewer: Viewer) => (
            <li key={viewer.id ?? 0}>
              <button
                type="button"
                data-first-focus={viewer.id === last || undefined}
                onClick={() => choose(viewer)}
              >
                <ProfilePicture {...viewer} />
                <bdi>{viewer.name}</bdi>{' '}
                <small>
                  {needsPin(viewer) && <Lock size={14} role="img" aria-label={texts.needsPin} />}{' '}
                  {viewer.child && texts.child(viewer.max_age ?? null)}
                </small>
              </button>
            </li>
          ))}
        </ul>
        {waiting || repeating ? (
          <p role="status">{texts.confirmInBot(person.name)}</p>
        ) : (
          change.error && <p role="alert">{errorLine(change.error)}</p>
        )}
        <button
          type="button"
          role="checkbox"
          aria-checked={own ?? isOwner}
          className={styles.own}
          onClick={() => setOwn(!(own ?? isOwner))}
        >
          <Check size={20} strokeWidth={3} aria-hidden="true" />
          <span>{texts.ownDevice}</span>
        </button>
        <Button onClick={() => (guarded ? setAsked('logout') : logout.mutate())}>
          {authTexts.logOut}
        </Button>
        {advise && <p>{texts.setPin}</p>}
      </div>
    </Entrance>
  )
}
