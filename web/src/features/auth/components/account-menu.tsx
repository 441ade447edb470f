import { LogOut, UsersRound } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { ProfilePicture } from '@/components/ui/profile-picture'
import type { Schemas } from '@/lib/api.gen'
import { knownName } from '@/lib/name-of'
import { choosing, useProfiles } from '@/lib/profiles'
import { authTexts } from '@/lib/texts/auth'
import { needsPinToLeave } from '@/lib/viewer'
import { useCurrentProfiles } from '../api/current-profiles'
import { useLogout } from '../api/logout'
import styles from './account-menu.module.css'
import { Avatar } from './avatar'
import { useLoggedOut } from './use-logged-out'

/** Who is watching, the way to another profile, and the way out. */
export function AccountMenu({ user }: { user: Schemas['User'] }) {
  const logout = useLogout(useLoggedOut())
  const hasProfiles = useProfiles().length > 0
  const { profile } = user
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
      header={<Who user={user} name={name} />}
      items={profile || hasProfiles ? [switchProfile, logOut] : [logOut]}
    >
      {profile ? <ProfilePicture {...profile} /> : <Avatar user={user} />}
    </Menu>
  )
}

/** The head of the open menu. */
function Who({ user, name }: { user: Schemas['User']; name?: string }) {
  useCurrentProfiles()
  return (
    <>
      <p className={styles.name} dir="auto">
        {name ?? authTexts.nameless}
      </p>
      {user.profile ? (
        <p>{authTexts.profileOf(knownName(user))}</p>
      ) : (
        user.username && <p dir="auto">@{user.username}</p>
      )}
    </>
  )
}
