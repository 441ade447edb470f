import { useQuery } from '@tanstack/react-query'
import { Globe } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Notice } from '@/components/ui/notice'
import { Group, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { linkTexts as texts } from '@/lib/texts/links'
import { linksQuery } from '../../api/links'
import { ChangeLinkDialog } from './link-dialogs'
import { LinkRow } from './link-row'

/** All public links of the person. */
export function LinkList() {
  const [changed, setChanged] = useState<Schemas['Link']>()
  return (
    <>
      <Answered query={useQuery({ ...linksQuery, refetchInterval: 5_000 })}>
        {(links) =>
          links.length === 0 ? (
            <Notice icon={<Globe size={30} />} title={texts.none}>
              {texts.noneHint}
            </Notice>
          ) : (
            <Group title={texts.list} hint={texts.listHint}>
              <Rows>
                {links.map((link) => (
                  <LinkRow
                    key={link.id}
                    link={link}
                    title={link.name ?? ''}
                    onChange={() => setChanged(link)}
                  />
                ))}
              </Rows>
            </Group>
          )
        }
      </Answered>
      {changed && <ChangeLinkDialog link={changed} onClose={() => setChanged(undefined)} />}
    </>
  )
}
