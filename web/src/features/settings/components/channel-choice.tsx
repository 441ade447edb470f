import { useMutation } from '@tanstack/react-query'
import { Megaphone } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { useBotName } from '@/lib/bot-info'
import { errorLine } from '@/lib/error-words'
import { channelTexts as texts } from '@/lib/texts/channels'
import { parseChannelId } from '../core/channel-id'
import styles from './channels.module.css'

type Candidate = Schemas['ChannelCandidate']

interface Choice {
  words: {
    steps: (bot?: string) => string[]
    choose: string
    chooseNamed: (title: string) => string
  }
  /** If it fails, its error is shown at the chosen channel. */
  onChoose: (id: number) => Promise<unknown>
}

/** Says how the bot gets into a channel, and lets the person choose one that it is in. */
export function ChannelChoice({ candidates, ...choice }: Choice & { candidates: Candidate[] }) {
  return (
    <div className={styles.choice}>
      <ol className={styles.steps}>
        {choice.words.steps(useBotName()).map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <Rows>
        {candidates.map((candidate) => (
          <CandidateRow key={candidate.channel_id} {...candidate} {...choice} />
        ))}
      </Rows>
      <TypedChannel {...choice} />
    </div>
  )
}

function CandidateRow({ channel_id, title, storage, words, onChoose }: Candidate & Choice) {
  const choose = useMutation({ mutationFn: (id: number) => onChoose(id) })
  return (
    <Row
      icon={Megaphone}
      name={title}
      facts={[storage ? texts.storage : texts.botIsThere]}
      below={choose.error && <p role="alert">{errorLine(choose.error)}</p>}
    >
      <Button
        look={storage ? 'quiet' : 'primary'}
        aria-label={words.chooseNamed(title)}
        disabled={choose.isPending}
        onClick={() => choose.mutate(channel_id)}
      >
        {words.choose}
      </Button>
    </Row>
  )
}

function TypedChannel({ words, onChoose }: Choice) {
  const choose = useMutation({ mutationFn: (id: number) => onChoose(id) })
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string>()

  function submit() {
    const id = parseChannelId(typed)
    setProblem(id === undefined ? texts.noId : undefined)
    if (id === undefined) return
    choose.mutate(id, {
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
      <Button type="submit" disabled={choose.isPending}>
        {words.choose}
      </Button>
    </form>
  )
}
