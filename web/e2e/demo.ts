import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { createServer, type Server } from 'node:net'
import { homedir, tmpdir } from 'node:os'
import { basename, extname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect } from '@playwright/test'
import { WAIT_LIMIT } from '../src/testing/wait'

/** A message as the chat shows it. */
export interface Message {
  id: number
  text: string
  reply_to?: number
  buttons?: { text: string; url?: string }[][]
}

interface Ready {
  url: string
  login_url: string
  control_url: string
  user: number
  users: number[]
  bot: number
  nodes: { pid: number; url: string }[]
}

export const SAMPLES = join(import.meta.dirname, '../../cmd/teleplay/internal/demo/sample')

/** Tests press faster than people. On a fast machine, they would reach the node's rate limits. */
export const NO_LIMITS = '--no-limits'

/** The real program: a fake Telegram and a node, with the person who talks to the bot. */
export class Demo {
  readonly data = mkdtempSync(join(tmpdir(), 'teleplay-e2e-'))
  private process!: ChildProcess
  ready!: Ready

  private constructor(
    private readonly ports: [node: number, control: number],
    private readonly nodes: number,
    private readonly flags: string[],
    private readonly settings: Record<string, string>,
  ) {}

  /**
   * Without flags, the library has only the sample album, because all samples take seconds.
   * The rate limits are off unless `limited` is set.
   */
  static async start(
    nodes = 1,
    flags = [`--library=${SAMPLES}/Music`],
    settings = {},
    { limited = false } = {},
  ) {
    const ports = await Promise.all([freePort(), freePort()])
    const demo = new Demo(ports, nodes, limited ? flags : [...flags, NO_LIMITS], settings)
    await demo.run()
    return demo
  }

  /** Starts the program, at the same addresses and with the same library each time. */
  async run(): Promise<void> {
    const [node, control] = this.ports
    const child = spawn(
      join(import.meta.dirname, '../../bin/teleplay'),
      [
        ...['demo', '--json', `--data=${this.data}`, `--nodes=${this.nodes}`],
        ...[`--listen=127.0.0.1:${node}`, `--control=127.0.0.1:${control}`],
        ...this.flags,
      ],
      { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...this.settings } },
    )
    this.process = child
    const line = await new Promise<string>((resolve, reject) => {
      createInterface(child.stdout).once('line', resolve)
      child.once('exit', (status) => reject(new Error(`the demo ended with ${status}`)))
    })
    this.ready = JSON.parse(line) as Ready
  }

  /** Kills the node as a power cut would; the demo ends with it. */
  async kill(): Promise<void> {
    const ended = this.ended()
    for (const { pid } of this.ready.nodes) process.kill(pid, 'SIGKILL')
    await ended
  }

  /** Ends the program, and keeps its data. */
  async interrupt(): Promise<void> {
    const ended = this.ended()
    this.process.kill('SIGTERM')
    await ended
  }

  async stop(): Promise<void> {
    await this.interrupt()
    rmSync(this.data, { recursive: true })
  }

  private async ended(): Promise<void> {
    const { exitCode, signalCode } = this.process
    if (exitCode === null && signalCode === null) await once(this.process, 'exit')
  }

  private get chat(): string {
    return `/users/${this.ready.user}/chats/${this.ready.bot}`
  }

  async control<T>(path: string, body?: object, method = body ? 'POST' : 'GET'): Promise<T> {
    const answer = await fetch(this.ready.control_url + path, {
      method,
      headers: { 'Content-Type': 'application/json' },
      body: body ? JSON.stringify(body) : undefined,
    })
    expect(answer.ok, `${path}: ${answer.status}`).toBe(true)
    return (await answer.json()) as T
  }

  /** Sends something to the bot and gives the bot's answer to it. */
  async send(what: object): Promise<Message> {
    const sent = await this.control<{ rev: number; messages: Message[] }>(
      `${this.chat}/messages`,
      what,
    )
    return this.after({ id: sent.messages[0]?.id ?? 0 }, sent.rev)
  }

  /** Waits for the message that follows this one in the chat. */
  async after({ id }: { id: number }, rev = 0): Promise<Message> {
    const until = Date.now() + WAIT_LIMIT
    while (Date.now() < until) {
      const news = await this.control<{ rev: number; messages: Message[] }>(
        `${this.chat}?after_rev=${rev}&wait=10s`,
      )
      const answer = news.messages.find((m) => m.id > id)
      if (answer) return answer
      rev = news.rev
    }
    throw new Error('the bot does not answer')
  }

  /** Deletes the newest post of the storage channel, as its owner can in Telegram. */
  async deletePost(): Promise<void> {
    const { channels } = await this.control<{ channels: { id: number }[] }>('/info')
    const posts = `/channels/${channels[0]?.id}/messages`
    const { messages } = await this.control<{ messages: { id: number }[] }>(posts)
    const newest = Math.max(...messages.map((message) => message.id))
    await this.control(`${posts}/${newest}`, undefined, 'DELETE')
    await this.control('/references/expire', {})
  }

  say(text: string): Promise<Message> {
    return this.send({ text })
  }

  /** The message as it is now: the bot edits its messages. */
  async again({ id }: Message): Promise<Message> {
    const { messages } = await this.control<{ messages: Message[] }>(`${this.chat}?after_rev=0`)
    const message = messages.find((m) => m.id === id)
    if (!message) throw new Error(`the message ${id} is gone`)
    return message
  }

  async press(message: Message, text: string): Promise<string> {
    const out = await this.control<{ answered: boolean; answer?: { text: string } }>(
      `${this.chat}/press`,
      { message_id: message.id, text, wait: '60s' },
    )
    expect(out.answered).toBe(true)
    return out.answer?.text ?? ''
  }
}

const PORT_BLOCK = 8

function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer()
      .once('error', () => resolve(undefined))
      .listen(port, '127.0.0.1', () => resolve(server))
  })
}

/** Reserves seven consecutive ports until this process ends, as the Go package freeport does, and returns the first. */
export async function freePort(): Promise<number> {
  const block = 20_000 + Math.floor(Math.random() * 1500) * PORT_BLOCK
  const lock = await listenOn(block)
  if (!lock) return freePort()
  lock.unref()
  for (let port = block + 1; port < block + PORT_BLOCK; port++) {
    const server = await listenOn(port)
    if (!server) return freePort()
    await new Promise((closed) => server.close(closed))
  }
  return block + 1
}

/** Runs ffmpeg. Its result is kept for later runs, because encoding takes longer than most tests. */
export function encode(file: string, args: string[]): void {
  const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'teleplay-tests')
  const kept = join(
    cache,
    createHash('sha256').update(args.join(' ')).digest('hex') + extname(file),
  )
  if (!existsSync(kept)) {
    const unfinished = join(cache, `${process.pid}${extname(file)}`)
    mkdirSync(cache, { recursive: true })
    execFileSync('ffmpeg', [...args, unfinished])
    renameSync(unfinished, kept)
  }
  copyFileSync(kept, file)
}

/** The arguments that fill H.264 with padding up to a bit rate. Padding takes no time to encode or to decode. */
function paddedTo(rate: string): string[] {
  return ['-b:v', rate, '-maxrate', rate, '-bufsize', rate, '-x264-params', 'filler=1:qpmin=20']
}

/** Real films for the test, made by ffmpeg. */
export class Films {
  private made?: string

  /** Made when it is first needed: a test file is also read just to list its tests. */
  private get dir(): string {
    this.made ??= mkdtempSync(join(tmpdir(), 'teleplay-films-'))
    return this.made
  }

  /** An MP4 of about 20 MB that has its index (moov) at the end, as cameras write it. */
  indexLast(): string {
    return this.make(
      'Harbour at night.mp4',
      'gradients=seed=7:n=4:c0=0x0b1d3a:c1=0xf59e0b:c2=0x7c3aed:c3=0x0ea5e9:speed=0.02',
      40,
      paddedTo('4600k'),
    )
  }

  /** Long enough for a player to start where it was left. */
  matroska(): string {
    return this.make('Long way home.mkv', 'testsrc2=alpha=255', 320, paddedTo('100k'), 2)
  }

  /** Small to make, and much of it to read: a browser has no more than some seconds of it in advance. */
  heavy(): string {
    const source = 'gradients=seed=5:n=3:c0=0x10243f:c1=0x0e7490:c2=0xd97706:speed=0.03'
    return this.make('Express.mp4', source, 60, paddedTo('40M'))
  }

  /**
   * One film of two minutes and about 30 MB with its index first, last, and as Matroska. It goes
   * from black to white, so that any picture tells its time.
   */
  daybreak(): string[] {
    const last = join(this.dir, 'Daybreak, index last.mp4')
    const picture = 'color=white:size=640x360:rate=10,fade=in:duration=120,noise=alls=24:allf=t'
    encode(last, [
      ...['-v', 'error', '-f', 'lavfi', '-i', picture, '-f', 'lavfi', '-i', 'sine=frequency=220'],
      ...[
        '-t',
        '120',
        '-c:v',
        'libx264',
        '-preset',
        'ultrafast',
        '-pix_fmt',
        'yuv420p',
        '-g',
        '20',
      ],
      ...['-b:v', '2M', '-minrate', '2M', '-maxrate', '2M', '-bufsize', '500k', '-c:a', 'aac'],
    ])
    const again = (name: string, ...how: string[]) => {
      const file = join(this.dir, name)
      execFileSync('ffmpeg', ['-v', 'error', '-i', last, '-c', 'copy', ...how, file])
      return file
    }
    return [
      again('Daybreak, index first.mp4', '-movflags', '+faststart'),
      last,
      again('Daybreak.mkv'),
    ]
  }

  /** 40 seconds of VP8, which Chromium 77 can decode. The first 7 seconds are black. */
  webm(): string {
    const file = join(this.dir, 'Sunrise.webm')
    const picture = 'smptebars=size=960x540:rate=2,fade=in:start_time=7:duration=0.1'
    encode(file, [
      ...['-v', 'error', '-f', 'lavfi', '-i', picture, '-f', 'lavfi', '-i', 'sine=frequency=220'],
      ...['-t', '40', '-c:v', 'libvpx', '-deadline', 'realtime', '-g', '4', '-c:a', 'libvorbis'],
    ])
    return file
  }

  /** Ten minutes that Chromium 77 can also decode in MP4. */
  vp9(): string {
    const file = join(this.dir, 'Bars.webm')
    encode(file, [
      ...['-v', 'error', '-f', 'lavfi', '-i', 'smptebars=size=160x90:rate=1', '-t', '600'],
      ...['-c:v', 'libvpx-vp9', '-deadline', 'realtime', '-g', '4', '-pix_fmt', 'yuv420p'],
    ])
    return file
  }

  song(): string {
    const file = join(this.dir, 'Tone.ogg')
    encode(file, ['-v', 'error', '-f', 'lavfi', '-i', 'sine=frequency=220', '-t', '40'])
    return file
  }

  picture(): string {
    const file = join(this.dir, 'Bars.png')
    encode(file, ['-v', 'error', '-f', 'lavfi', '-i', 'smptebars', '-frames:v', '1'])
    return file
  }

  /** What is sent as a file: Telegram knows neither its length nor a thumbnail. */
  withoutThumbnail(file: string): object {
    return { kind: 'document', source: { path: file }, file_name: basename(file) }
  }

  /** What a person's app would tell Telegram about the film. */
  describe(file: string): object {
    const thumb = `${file}.jpg`
    execFileSync('ffmpeg', [
      ...['-v', 'error', '-y', '-ss', '8', '-i', file, '-frames:v', '1'],
      ...['-vf', 'scale=320:-1', '-q:v', '5', thumb],
    ])
    const probe = execFileSync('ffprobe', [
      ...['-v', 'error', '-show_entries', 'format=duration', '-of', 'csv=p=0', file],
    ])
    return {
      kind: 'video',
      source: { path: file },
      file_name: basename(file),
      duration: Number(probe.toString()),
      width: 1280,
      height: 720,
      thumb: { path: thumb },
    }
  }

  private make(
    name: string,
    source: string,
    seconds: number,
    rate: string[],
    pictures = 10,
  ): string {
    const file = join(this.dir, name)
    const picture = `${source}:size=320x180:rate=${pictures}`
    encode(file, [
      ...[
        '-v',
        'error',
        '-y',
        '-f',
        'lavfi',
        '-i',
        picture,
        '-f',
        'lavfi',
        '-i',
        'sine=frequency=330:beep_factor=4:r=16000',
      ],
      ...[
        '-t',
        String(seconds),
        '-c:v',
        'libx264',
        '-preset',
        'ultrafast',
        '-pix_fmt',
        'yuv420p',
        '-g',
        String(2 * pictures),
        ...rate,
      ],
      ...['-c:a', 'aac', '-aac_coder', 'fast', '-b:a', '24k'],
    ])
    return file
  }

  remove(): void {
    if (this.made) rmSync(this.made, { recursive: true })
  }
}
