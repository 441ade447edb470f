import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { File, Folder, HardDrive, House, ListVideo, Tv } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, buttonClass } from '@/components/ui/button'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { InEnglish } from '@/components/ui/in-english'
import { Meter } from '@/components/ui/meter'
import { Notice } from '@/components/ui/notice'
import { Buttons } from '@/components/ui/page'
import { Group, Row, Rows } from '@/components/ui/rows'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { type Keep, keepProgress, keepsQuery } from '@/lib/keeps'
import { limitTexts } from '@/lib/texts/admin/keeps'
import { keepTexts as texts } from '@/lib/texts/keeps'
import { cardTexts } from '@/lib/texts/library'
import { keepName } from '../../core/keeps'
import { useTools } from '../tools/tools'
import { KeepMeter } from './keep-meter'
import { LimitDialog } from './limit-dialog'

const icons = { file: File, folder: Folder, season: Tv, series: Tv, list: ListVideo }

/** What is kept at home and for whom, with the room that it takes. */
export function KeepList({ admin }: { admin: boolean }) {
  return (
    <Answered query={useQuery({ ...keepsQuery, staleTime: 0 })}>
      {(list) => (
        <>
          <Room list={list} admin={admin} />
          {list.keeps.length === 0 ? (
            <Notice icon={<House size={30} />} title={texts.none}>
              {texts.noneHint}
            </Notice>
          ) : (
            <Group title={texts.list}>
              <Rows>
                {list.keeps.map((keep) => (
                  <KeepRow key={keep.id} keep={keep} />
                ))}
              </Rows>
            </Group>
          )}
        </>
      )}
    </Answered>
  )
}

function Room({ list, admin }: { list: Schemas['KeepList']; admin: boolean }) {
  const { used, limit, default_limit, max_limit } = list
  const [changing, setChanging] = useState(false)
  return (
    <Group title={texts.room} hint={texts.roomHint}>
      <Rows>
        {limit === 0 ? (
          <Row icon={HardDrive} name={texts.noRoom} facts={[texts.noRoomHint]} />
        ) : (
          <Row
            icon={HardDrive}
            name={texts.used(formatSize(used), formatSize(limit))}
            facts={[limit === default_limit ? texts.defaultLimit : texts.ownLimit]}
            below={<Meter label={texts.room} part={used / limit} />}
          />
        )}
      </Rows>
      <Buttons>
        <Link to={paths.recent} search={{ home: true }} className={buttonClass({})}>
          {texts.showFiles}
        </Link>
        {admin && max_limit > 0 && (
          <Button lang="en" onClick={() => setChanging(true)}>
            {limitTexts.changeLimit}
          </Button>
        )}
      </Buttons>
      {changing && (
        <InEnglish>
          <LimitDialog list={list} onClose={() => setChanging(false)} />
        </InEnglish>
      )}
    </Group>
  )
}

function KeepRow({ keep }: { keep: Keep }) {
  const tools = useTools()
  const [asking, setAsking] = useState(false)
  const own = keep.user_id === tools.me
  const name = keepName(keep)
  return (
    <Row
      icon={icons[keep.kind]}
      name={name}
      facts={[
        own ? texts.forYou : texts.forPerson(keep.user_name),
        keep.site !== undefined && (keep.elsewhere ? texts.inHouse(keep.site) : texts.inThisHouse),
        keep.kind !== 'file' && keep.files > 0 && cardTexts.files(keep.files),
        keepProgress(keep),
      ]}
      below={<KeepMeter keep={keep} />}
    >
      <Button
        aria-label={texts.stopNamed(name)}
        data-item
        onClick={() => (own ? tools.stopKeeping(keep) : setAsking(true))}
      >
        {texts.stop}
      </Button>
      {asking && (
        <ConfirmDialog
          title={texts.stopTitle(keep.user_name)}
          text={texts.stopText(name, keep.user_name)}
          confirm={texts.stop}
          danger
          onClose={() => setAsking(false)}
          onConfirm={() => {
            setAsking(false)
            tools.stopKeeping(keep)
          }}
        />
      )}
    </Row>
  )
}
