import { LogOut } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import type { Schemas } from '@/lib/api.gen'
import { authTexts } from '@/lib/texts/auth'
import { useLogout } from '../api/logout'
import { nameOf } from '@/lib/name-of'
import { Avatar } from './avatar'
import styles from './account-menu.module.css'
import { useLoggedOut } from './use-logged-out'

/** Who is logged in, and the way out. */
export function AccountMenu({ user }: { user: Schemas['User'] }) {
  const logout = useLogout(useLoggedOut())
  return (
    <Menu
      label={authTexts.account(nameOf(user))}
      header={
        <>
          <p className={styles.name} dir="auto">
            {nameOf(user)}
          </p>
          {user.username && <p>@{user.username}</p>}
        </>
      }
      items={[
        { label: authTexts.logOut, icon: <LogOut size={18} />, onSelect: () => logout.mutate() },
      ]}
    >
      <Avatar user={user} />
    </Menu>
  )
}
