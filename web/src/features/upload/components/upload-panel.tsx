import { useQuery } from '@tanstack/react-query'
import { ChevronDown, ChevronUp, FileUp, Pause, Play, RotateCw, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { IconButton } from '@/components/ui/button'
import { Meter } from '@/components/ui/meter'
import { formatSize, formatTime } from '@/lib/format'
import { call } from '@/lib/http'
import { useStore } from '@/lib/store'
import { uploadTexts as texts } from '@/lib/texts/upload'
import { isActive, type Upload, uploads } from '../api/uploads'
import { chooseFiles } from './choose-files'
import styles from './uploads.module.css'

/** The list shows so many uploads, in this order. */
const SHOWN = 30
const ORDER: Upload['state'][] = [
  'sending',
  'failed',
  'refused',
  'interrupted',
  'paused',
  'waiting',
  'done',
]

/** Shows all uploads and their progress. `folder` is the one that is open. */
export function UploadPanel({ folder }: { folder: number }) {
  const { data } = useQuery({
    queryKey: ['uploads'],
    queryFn: ({ signal }) => call('GET /api/uploads', { signal }),
    staleTime: Infinity,
  })
  useEffect(() => {
    if (data) uploads.know(data)
  }, [data])
  const all = useStore(uploads.all)
  const [open, setOpen] = useState(true)
  const speed = useSpeed(all.some(isActive))
  if (all.length === 0) return null

  const counted = all.filter(({ state }) => state !== 'refused')
  const sum = (of: 'size' | 'sent', some: Upload[]) =>
    some.reduce((total, one) => total + one[of], 0)
  const active = all.filter(isActive)
  const done = all.filter(({ state }) => state === 'done').length
  const finished = done === counted.length
  const left = sum('size', active) - sum('sent', active)
  const shown = ORDER.flatMap((state) => all.filter((one) => one.state === state)).slice(0, SHOWN)
  return (
    <section className={styles.panel} aria-label={texts.uploads} data-region="overlay">
      <div className={styles.row}>
        <div className={styles.text}>
          <b role="status">{texts.summary(done, all.length)}</b>
          {speed > 0 && (
            <p>{texts.speed(formatSize(Math.round(speed)), formatTime(left / speed))}</p>
          )}
          {!finished && (
            <Meter label={texts.allUploads} part={sum('sent', counted) / sum('size', counted)} />
          )}
        </div>
        <PauseButton these={all} name={texts.all} />
        <IconButton
          label={open ? texts.hide : texts.show}
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          {open ? <ChevronDown size={18} /> : <ChevronUp size={18} />}
        </IconButton>
        <IconButton
          label={finished ? texts.close : texts.cancel(texts.all)}
          onClick={() => uploads.remove(all)}
        >
          <X size={18} />
        </IconButton>
      </div>
      {open && (
        <ul className={styles.list}>
          {shown.map((one) => (
            <UploadRow key={one.key} upload={one} folder={folder} />
          ))}
          {all.length > SHOWN && <li className={styles.row}>{texts.more(all.length - SHOWN)}</li>}
        </ul>
      )}
    </section>
  )
}

function UploadRow({ upload, folder }: { upload: Upload; folder: number }) {
  const { name, size, sent, state, note } = upload
  const failed = state === 'failed' || state === 'refused'
  const over = state === 'done' || state === 'refused'
  return (
    <li className={styles.row}>
      <div className={styles.text}>
        <bdi>{name}</bdi>
        <p role={failed ? 'alert' : undefined}>
          {note ?? texts.states[state](formatSize(sent), formatSize(size))}
        </p>
        {!over && state !== 'waiting' && <Meter label={name} part={sent / size} />}
      </div>
      {state === 'interrupted' && (
        <IconButton label={texts.chooseAgain(name)} onClick={() => chooseFiles(folder)}>
          <FileUp size={18} />
        </IconButton>
      )}
      <PauseButton these={[upload]} name={name} />
      <IconButton
        label={over ? texts.dismiss(name) : texts.cancel(name)}
        data-item
        onClick={() => uploads.remove([upload])}
      >
        <X size={18} />
      </IconButton>
    </li>
  )
}

/** Pauses uploads, continues them or tries them again. */
function PauseButton({ these, name }: { these: Upload[]; name: string }) {
  const has = (state: Upload['state']) => these.some((one) => one.state === state)
  const active = these.some(isActive)
  if (!active && !has('paused') && !has('failed')) return null
  const [label, Icon] = active
    ? [texts.pause, Pause]
    : has('paused')
      ? [texts.resume, Play]
      : [texts.retry, RotateCw]
  return (
    <IconButton label={label(name)} onClick={() => uploads[active ? 'pause' : 'resume'](these)}>
      <Icon size={18} />
    </IconButton>
  )
}

/** The speed of all uploads in bytes per second, renewed each second. */
function useSpeed(on: boolean): number {
  const [speed, setSpeed] = useState(0)
  useEffect(() => {
    if (!on) return
    const timer = setInterval(() => setSpeed(uploads.speed(performance.now())), 1_000)
    return () => clearInterval(timer)
  }, [on])
  return on ? speed : 0
}
