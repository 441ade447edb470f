import { useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { AddSubtitles } from '@/components/ui/add-subtitles'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { errorLine } from '@/lib/error-words'
import type { MediaFile } from '@/lib/media-file'
import { chooseTracks, readPlan } from '@/lib/plan'
import { useStore } from '@/lib/store'
import { chooseSubtitle, plannedSubtitle, readSubtitles, subtitlesOf } from '@/lib/subtitles'
import { commonTexts } from '@/lib/texts/common'
import { playerTexts, trackTexts as texts } from '@/lib/texts/player'
import { choiceTexts } from '@/lib/texts/subtitles'
import { audioTracksOf, chosenAudio, readTracks } from '@/lib/tracks'
import { useWatchOnly } from '@/lib/viewer'
import { addressOf } from '../../core/item'
import { useTools } from '../tools/tools'
import styles from './dialogs.module.css'

/** Takes the subtitles that are dropped on a film's page. The film's dialog then shows them as chosen. */
export function FilmDrop({ file }: { file: MediaFile }) {
  const tools = useTools()
  const watchOnly = useWatchOnly()
  async function show(id: number) {
    await chooseSubtitle(file, { file: id })
    tools.ask({ ask: 'tracks', file })
  }
  // An open dialog may be for another file.
  if (useStore(tools.question)) return null
  return <AddSubtitles film={file} refused={watchOnly} besideUpload={!watchOnly} onAdded={show} />
}

/** Chooses the audio track and the subtitles before a film plays. */
export function TracksDialog({ file, onClose }: { file: MediaFile; onClose: () => void }) {
  const tools = useTools()
  const watchOnly = useWatchOnly()
  const picker = useRef<HTMLInputElement>(null)
  const [failure, setFailure] = useState<string>()
  const query = useQuery({
    queryKey: ['tracks', file],
    queryFn: async ({ signal }) => {
      const [tracks, files, plan] = await Promise.all([
        readTracks(file, signal),
        readSubtitles(file, signal),
        readPlan(file, {}, signal).catch(() => undefined),
      ])
      return { audio: audioTracksOf(tracks, plan), subtitles: subtitlesOf(files, plan), plan }
    },
    gcTime: 0,
  })
  const plan = query.data?.plan
  /** The next plan shows the choice. */
  async function save(choice: Promise<void>) {
    await choice.catch((error: unknown) => setFailure(errorLine(error)))
    await query.refetch()
  }
  function choose(choice: Promise<void>) {
    setFailure(undefined)
    void save(choice)
  }
  return (
    <>
      <Dialog
        title={file.label}
        onClose={onClose}
        onSubmit={() => tools.go(addressOf({ type: 'file', file }))}
        actions={
          <>
            <Button onClick={onClose}>{commonTexts.close}</Button>
            <Button look="primary" type="submit">
              {playerTexts.play}
            </Button>
          </>
        }
      >
        <Answered query={query}>
          {({ audio, subtitles }) => (
            <div className={styles.form}>
              <p className={styles.text}>
                {file.work?.kind === 'series' ? choiceTexts.keptForSeries : choiceTexts.keptForFilm}
              </p>
              {audio.some((track) => track.playable) && (
                <div>
                  <p className={styles.label}>{texts.audio}</p>
                  <Choice
                    label={texts.audio}
                    options={audio
                      .filter((track) => track.playable)
                      .map((value) => ({ value, text: value.label }))}
                    value={chosenAudio(audio, plan)}
                    onChange={(track) =>
                      track && choose(chooseTracks(file, { audio: track.number }))
                    }
                  />
                </div>
              )}
              <div>
                <p className={styles.label}>{texts.subtitles}</p>
                {subtitles.length === 0 ? (
                  <p>{choiceTexts.noSubtitles}</p>
                ) : (
                  <Choice
                    label={texts.subtitles}
                    options={[undefined, ...subtitles].map((value) => ({
                      value,
                      text: value?.label ?? texts.off,
                    }))}
                    value={plannedSubtitle(subtitles, plan)}
                    onChange={(track) => choose(chooseSubtitle(file, track))}
                  />
                )}
              </div>
              {plan?.can_add_subtitles && !watchOnly && (
                <div>
                  <Button
                    onClick={() => {
                      setFailure(undefined)
                      picker.current?.click()
                    }}
                  >
                    {texts.add}
                  </Button>
                </div>
              )}
            </div>
          )}
        </Answered>
        {failure && (
          <p role="alert" className={styles.error}>
            {failure}
          </p>
        )}
      </Dialog>
      <AddSubtitles
        film={file}
        refused={plan && !plan.can_add_subtitles}
        picker={picker}
        onAdded={(id) => save(chooseSubtitle(file, { file: id }))}
        onFailure={setFailure}
      />
    </>
  )
}
