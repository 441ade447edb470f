import { Megaphone } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { Group, Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { useBotName } from '@/lib/bot-info'
import { errorLine } from '@/lib/error-words'
import { channelTexts as texts } from '@/lib/texts/channels'
import { useAttachChannel } from '../api/channels'
import { parseChannelId } from '../core/channel-id'
import styles from './channels.module.css'

type Candidate = Schemas['ChannelCandidate']

/** Says how the bot gets into a channel, and attaches one that it is in. */
export function AttachChannel({ candidates }: { candidates: Candidate[] }) {
  return (
    <Group title={texts.attachTitle} hint={texts.attachHint}>
      <ol className={styles.steps}>
        {texts.steps(useBotName()).map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <Rows>
        {candidates.map((candidate) => (
          <CandidateRow key={candidate.channel_id} {...candidate} />
        ))}
      </Rows>
      <TypedChannel />
    </Group>
  )
}

function CandidateRow({ channel_id, title, storage }: Candidate) {
  const attach = useAttachChannel()
  return (
    <Row
      icon={Megaphone}
      name={title}
      facts={[storage ? texts.storage : texts.botIsThere]}
      below={attach.error && <p role="alert">{errorLine(attach.error)}</p>}
    >
      <Button
        look={storage ? 'quiet' : 'primary'}
        aria-label={texts.attachNamed(title)}
        disabled={attach.isPending}
        onClick={() => attach.mutate(channel_id)}
      >
        {texts.attach}
      </Button>
    </Row>
  )
}

function TypedChannel() {
  const attach = useAttachChannel()
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string>()

  function submit() {
    const id = parseChannelId(typed)
    setProblem(id === undefined ? texts.noId : undefined)
    if (id === undefined) return
    attach.mutate(id, {
      onSuccess: () => setTyped(''),
      onError: (error) => setProblem(errorLine(error)),
    })
  }

  return (
    <form
      className={styles.typed}
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <Field
        label={texts.notListed}
        placeholder={texts.example}
        spellCheck={false}
        autoCapitalize="off"
        value={typed}
        error={problem}
        onChange={(event) => setTyped(event.target.value)}
      />
      <Button type="submit" disabled={attach.isPending}>
        {texts.attach}
      </Button>
    </form>
  )
}
