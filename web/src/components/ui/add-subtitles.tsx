import { useQuery } from '@tanstack/react-query'
import { type Ref, useEffect, useEffectEvent, useState } from 'react'
import { ApiError, isForbidden } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { request } from '@/lib/http'
import { languagesQuery } from '@/lib/languages'
import type { MediaFile } from '@/lib/media-file'
import { search } from '@/lib/request'
import { commonTexts } from '@/lib/texts/common'
import { addingTexts as texts } from '@/lib/texts/subtitles'
import { Answered } from './answered'
import { Button } from './button'
import { Dialog } from './dialog'
import { DropHint } from './drop-hint'
import field from './field.module.css'
import { toast } from './toast'

const ENDINGS = ['.srt', '.vtt', '.ass', '.ssa', '.sub']
/** In ms. The node answers when Telegram has the file. */
const ADDED_WITHIN = 120_000

const isSubtitle = ({ name }: File) => ENDINGS.some((one) => name.toLowerCase().endsWith(one))

const lacksLanguage = (error: unknown) =>
  error instanceof ApiError && error.invalid?.some(({ field }) => field === 'language')

/** Stores a subtitle file beside a film, and returns its id. */
async function store(film: MediaFile, file: File, language?: string): Promise<number> {
  const response = await request(
    `/api/files/${film.id}/subtitles${search({ name: file.name, language })}`,
    { method: 'POST', body: file, headers: { 'Content-Type': 'application/octet-stream' } },
    { within: ADDED_WITHIN },
  )
  return ((await response.json()) as Schemas['Subtitle']).id
}

function whyNot({ name }: File, error: unknown): string {
  if (isForbidden(error)) return texts.notAllowed
  // After another failure, the node may have the file all the same.
  const isRefused = error instanceof ApiError && [413, 422].includes(error.status)
  return isRefused ? `${texts.failed(name)} ${error.detail}` : errorLine(error)
}

interface AddSubtitlesProps {
  film: MediaFile
  /** It is known that the viewer may not add. Otherwise the node decides. */
  refused?: boolean
  /** The page has an upload, which takes the drops that have other files. */
  besideUpload?: boolean
  /** A click on it asks for files. */
  picker?: Ref<HTMLInputElement>
  /** Gets the id of the last file that was added. */
  onAdded: (id: number) => Promise<unknown>
  onFailure?: (text: string) => void
}

/** Adds the subtitle files to a film that are picked, or dropped anywhere on the page. */
export function AddSubtitles({
  film,
  refused,
  besideUpload,
  picker,
  onAdded,
  onFailure = (text) => toast({ text, failure: true }),
}: AddSubtitlesProps) {
  const [over, setOver] = useState(false)
  const [busy, setBusy] = useState(false)
  const [question, setQuestion] = useState<QuestionProps>()

  /** Returns nothing if the person does not name a language that the node asks for. */
  async function addOne(file: File): Promise<number | undefined> {
    try {
      return await store(film, file)
    } catch (error) {
      if (!lacksLanguage(error)) throw error
    }
    const language = await new Promise<string | undefined>((onAnswer) =>
      setQuestion({ name: file.name, onAnswer }),
    )
    setQuestion(undefined)
    return language === undefined ? undefined : store(film, file, language)
  }

  async function add(files: File[]): Promise<void> {
    if (refused) {
      onFailure(texts.notAllowed)
      return
    }
    setBusy(true)
    let last: number | undefined
    for (const file of files)
      try {
        if (isSubtitle(file)) last = (await addOne(file)) ?? last
        else onFailure(texts.wrongKind(file.name))
      } catch (error) {
        onFailure(whyNot(file, error))
      }
    setBusy(false)
    if (last !== undefined)
      await onAdded(last).catch((error: unknown) => onFailure(errorLine(error)))
  }

  const onDrag = useEffectEvent((event: DragEvent) => {
    const { dataTransfer, target, type } = event
    if (!dataTransfer?.types.includes('Files')) return
    // The names of the files are unknown until the drop.
    const files = Array.from(dataTransfer.files)
    const onFolder = target instanceof Element && target.closest('[data-drop]') !== null
    const passes = besideUpload === true && (onFolder || !files.every(isSubtitle))
    setOver(type === 'dragover' && !passes)
    if (passes || type === 'dragleave') return
    event.preventDefault()
    event.stopPropagation()
    if (type === 'drop' && !question) void add(files)
  })
  useEffect(() => {
    const left = new AbortController()
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, (event) => onDrag(event), {
        signal: left.signal,
        capture: true,
      })
    return () => left.abort()
  }, [])

  return (
    <>
      {picker && (
        <input
          ref={picker}
          type="file"
          hidden
          multiple
          // An iPhone offers no files with endings that it does not know.
          accept={'standalone' in navigator ? undefined : ENDINGS.join()}
          onChange={({ target }) => {
            void add(Array.from(target.files ?? []))
            target.value = '' // so that the same file can be picked again
          }}
        />
      )}
      {question ? (
        <LanguageQuestion key={question.name} {...question} />
      ) : busy ? (
        <DropHint text={texts.adding} />
      ) : (
        over && <DropHint text={refused ? texts.notAllowed : texts.drop} />
      )}
    </>
  )
}

interface QuestionProps {
  name: string
  onAnswer: (language?: string) => void
}

/** Asks for the language of a subtitle file, and suggests the viewer's first one for subtitles. */
function LanguageQuestion({ name, onAnswer }: QuestionProps) {
  const query = useQuery(languagesQuery)
  const [picked, setPicked] = useState<string>()
  const language = picked ?? query.data?.subtitles[0]
  return (
    <Dialog
      title={texts.whichLanguage}
      onClose={() => onAnswer()}
      onSubmit={() => onAnswer(language)}
      actions={
        <>
          <Button onClick={() => onAnswer()}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit" disabled={language === undefined}>
            {texts.add}
          </Button>
        </>
      }
    >
      <Answered query={query}>
        {({ offered }) => (
          <label className={field.field}>
            <bdi className={field.label}>{name}</bdi>
            <select
              autoFocus
              aria-label={texts.language}
              className={field.input}
              value={language ?? ''}
              onChange={({ target }) => setPicked(target.value)}
            >
              <option value="" hidden>
                {texts.language}
              </option>
              {offered.map(({ code, name }) => (
                <option key={code} value={code}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        )}
      </Answered>
    </Dialog>
  )
}
