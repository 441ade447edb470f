import { useQuery } from '@tanstack/react-query'
import { Mail, Server } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Buttons } from '@/components/ui/page'
import { Group, Row, Rows } from '@/components/ui/rows'
import { formatMoment } from '@/lib/format'
import { call } from '@/lib/http'
import { inviteTexts, machineTexts as texts } from '@/lib/texts/admin/machines'
import { serverTexts } from '@/lib/texts/admin/server'
import { useChange } from '../api/account'
import { machinesQuery } from '../api/admin'
import { InviteDialog } from './invite-dialog'
import { RemovalRow, RemoveButton } from './machine-removal'

/** The machines and the open invitations. */
export function Machines() {
  const list = useQuery(machinesQuery).data
  const change = useChange()
  const [inviting, setInviting] = useState(false)
  if (!list) return null
  const { machines, invitations, removal } = list
  const severalHouses = new Set([...machines, ...invitations].map(({ site }) => site)).size > 1
  const withdraw = (id: number) =>
    change(() => call('DELETE /api/admin/invitations/{id}', { path: { id } }))
  return (
    <Group title={texts.title} hint={texts.hint}>
      <Rows>
        {machines.map((machine, i) => (
          <Row
            key={machine.id}
            icon={Server}
            name={machine.name}
            facts={[
              serverTexts.states[machine.running ? 'alive' : 'gone'],
              severalHouses && texts.house(machine.site),
            ]}
          >
            {i > 0 && removal?.state !== 'copying' && (
              <RemoveButton machine={machine} all={machines} />
            )}
          </Row>
        ))}
        {invitations.map(({ id, site, expires_at }) => (
          <Row
            key={id}
            icon={Mail}
            name={texts.invitation}
            facts={[
              texts.until(formatMoment(expires_at, new Date())),
              severalHouses && texts.house(site),
            ]}
          >
            <Button onClick={() => withdraw(id)}>{texts.withdraw}</Button>
          </Row>
        ))}
        {removal && <RemovalRow removal={removal} />}
      </Rows>
      <Buttons>
        <Button onClick={() => setInviting(true)}>{inviteTexts.add}</Button>
      </Buttons>
      {inviting && <InviteDialog list={list} onClose={() => setInviting(false)} />}
    </Group>
  )
}
