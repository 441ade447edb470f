import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Lock, LockOpen, Plus, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, IconButton } from '@/components/ui/button'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { ProfilePicture } from '@/components/ui/profile-picture'
import { Group, Row, Rows } from '@/components/ui/rows'
import { toastError } from '@/components/ui/toast'
import { foldersQuery } from '@/lib/folders'
import { call } from '@/lib/http'
import type { Folder } from '@/lib/media-file'
import { prefer } from '@/lib/preferences'
import { type Profile, profilesQuery, useProfiles } from '@/lib/profiles'
import { profileTexts as texts } from '@/lib/texts/profiles'
import { useProfileChange } from '../api/profiles'
import { whatItSees } from '../core/profile-words'
import { PinDialog } from './pin-dialog'
import { ProfileDialog } from './profile-dialog'

/** The person's profiles and the PIN. */
export function Profiles({ hasPin }: { hasPin: boolean }) {
  const profiles = useQuery(profilesQuery)
  const folders = useQuery({
    ...foldersQuery(profiles.data?.flatMap((profile) => profile.folder_ids) ?? []),
    enabled: profiles.data !== undefined,
    placeholderData: keepPreviousData,
  })
  return (
    <>
      <Group title={texts.profiles} hint={texts.hint}>
        <Answered query={profiles}>
          {(profiles) => (
            <Answered query={folders}>
              {(folders) => <ProfileList {...{ profiles, folders }} />}
            </Answered>
          )}
        </Answered>
      </Group>
      <Pin hasPin={hasPin} />
    </>
  )
}

function ProfileList({ profiles, folders }: { profiles: Profile[]; folders: Folder[] }) {
  const [edited, setEdited] = useState<{ profile?: Profile }>()
  const [removed, setRemoved] = useState<Profile>()
  const change = useProfileChange()
  return (
    <>
      <Rows>
        {profiles.map((profile) => (
          <Row
            key={profile.id}
            picture={<ProfilePicture {...profile} />}
            name={profile.name}
            facts={[whatItSees(profile, folders)]}
          >
            <Button
              data-item
              aria-label={texts.editNamed(profile.name)}
              onClick={() => setEdited({ profile })}
            >
              {texts.edit}
            </Button>
            <IconButton label={texts.removeNamed(profile.name)} onClick={() => setRemoved(profile)}>
              <Trash2 size={18} aria-hidden="true" />
            </IconButton>
          </Row>
        ))}
      </Rows>
      <Button look="primary" onClick={() => setEdited({})}>
        <Plus size={18} aria-hidden="true" />
        <span>{texts.add}</span>
      </Button>
      {edited && <ProfileDialog {...edited} onClose={() => setEdited(undefined)} />}
      {removed && (
        <ConfirmDialog
          danger
          title={texts.removeTitle(removed.name)}
          text={texts.removeText(removed.child)}
          confirm={texts.remove}
          onClose={() => setRemoved(undefined)}
          onConfirm={() => {
            setRemoved(undefined)
            change.mutate(() => call('DELETE /api/profiles/{id}', { path: { id: removed.id } }), {
              onError: toastError,
            })
          }}
        />
      )}
    </>
  )
}

function Pin({ hasPin }: { hasPin: boolean }) {
  const [open, setOpen] = useState<'set' | 'change' | 'remove'>()
  const child = useProfiles().find((profile) => profile.child)
  function askToRemove() {
    // A parent who removes the PIN is not asked for a new one.
    prefer({ askedForPin: child?.id })
    setOpen('remove')
  }
  const onClose = () => setOpen(undefined)
  const title = hasPin ? texts.changePin : texts.setPin
  return (
    <Group title={texts.pin} hint={texts.pinHint}>
      <Rows>
        <Row
          icon={hasPin ? Lock : LockOpen}
          name={hasPin ? texts.hasPin : texts.noPin}
          facts={[!hasPin && texts.noPinAdvice]}
        >
          <Button onClick={() => setOpen(hasPin ? 'change' : 'set')}>{title}</Button>
          {hasPin && (
            <IconButton label={texts.removePin} onClick={askToRemove}>
              <Trash2 size={18} aria-hidden="true" />
            </IconButton>
          )}
        </Row>
      </Rows>
      {open === 'set' && <PinDialog title={title} onClose={onClose} />}
      {open === 'change' && <PinDialog title={title} current={open} onClose={onClose} />}
      {open === 'remove' && (
        <PinDialog
          title={texts.removePinTitle}
          text={texts.withoutPin}
          current={open}
          onClose={onClose}
        />
      )}
    </Group>
  )
}
