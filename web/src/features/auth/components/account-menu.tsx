import { LogOut, UsersRound } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { ProfilePicture } from '@/components/ui/profile-picture'
import type { Schemas } from '@/lib/api.gen'
import { knownName } from '@/lib/name-of'
import { choosing, useProfiles } from '@/lib/profiles'
import { authTexts } from '@/lib/texts/auth'
import { needsPinToLeave } from '@/lib/viewer'
import { useLogout } from '../api/logout'
import styles from './account-menu.module.css'
import { Avatar } from './avatar'
import { useLoggedOut } from './use-logged-out'

/** Who is watching, the way to another profile, and the way out. */
export function AccountMenu({ user }: { user: Schemas['User'] }) {
  const logout = useLogout(useLoggedOut())
  const hasProfiles = useProfiles().length > 0
  const { profile, username } = user
  const name = profile?.name ?? knownName(user)
  const switchProfile = {
    label: authTexts.switchProfile,
    icon: <UsersRound size={18} />,
    onSelect: () => choosing.set('switching'),
  }
  const logOut = {
    label: authTexts.logOut,
    icon: <LogOut size={18} />,
    onSelect: () => (needsPinToLeave(user) ? choosing.set('logging-out') : logout.mutate()),
  }
  return (
    <Menu
      label={authTexts.account(name)}
      header={
        <>
          <p className={styles.name} dir="auto">
            {name ?? authTexts.nameless}
          </p>
          {profile ? (
            <p>{authTexts.profileOf(knownName(user))}</p>
          ) : (
            username && <p dir="auto">@{username}</p>
          )}
        </>
      }
      items={profile || hasProfiles ? [switchProfile, logOut] : [logOut]}
    >
      {profile ? <ProfilePicture {...profile} /> : <Avatar user={user} />}
    </Menu>
  )
}
