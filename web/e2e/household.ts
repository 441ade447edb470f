import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { type APIRequestContext, expect, type Page, request } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { Demo, type Message } from './demo'

type File = Schemas['File']
type Button = NonNullable<Message['buttons']>[number][number]
type Sent = Message & { media?: { document_id: string } }

/** The real program with an empty library, and two people who are logged in. */
export class Household {
  private constructor(
    readonly demo: Demo,
    readonly owner: Person,
    private guest?: Person,
  ) {}

  /**
   * The node has no ffmpeg unless `ffmpeg` is set, because it would try its encoder and examine
   * each synthetic film.
   */
  static async start({
    limited = false,
    nodes = 1,
    profile = 'none',
    ffmpeg = false,
    settings = {},
  } = {}): Promise<Household> {
    const nothing = mkdtempSync(join(tmpdir(), 'teleplay-empty-'))
    const demo = await Demo.start(
      nodes,
      [`--library=${nothing}`, `--profile=${profile}`],
      // The default number of pictures depends on how busy the machine is at the start.
      { ...(ffmpeg ? { CONVERT_PICTURES: '4' } : { FFMPEG_PATH: 'off' }), ...settings },
      { limited },
    )
    rmSync(nothing, { recursive: true })
    return new Household(demo, await Person.logIn(demo, demo.ready.user))
  }

  /** The second person, who joins when a test first needs them. */
  async member(): Promise<Person> {
    this.guest ??= await Person.logIn(this.demo, this.demo.ready.users[1] ?? 0)
    return this.guest
  }

  async stop(): Promise<void> {
    await Promise.all([this.owner.api.dispose(), this.guest?.api.dispose()])
    await this.demo.stop()
  }
}

/** Somebody who writes to the bot, calls the API and opens the web app. */
export class Person {
  me!: Schemas['User']

  private constructor(
    private readonly url: string,
    private readonly chat: string,
    readonly api: APIRequestContext,
  ) {}

  static async logIn(
    demo: { ready: Pick<Demo['ready'], 'url' | 'control_url' | 'bot'> },
    id: number,
  ): Promise<Person> {
    const { url, control_url, bot } = demo.ready
    const api = await request.newContext({ baseURL: url, extraHTTPHeaders: { Origin: url } })
    const person = new Person(url, `${control_url}/users/${id}/chats/${bot}`, api)
    const key = (await person.loginLink()).split('#k=')[1]
    person.me = (await person.call<Schemas['Auth']>('POST /api/auth/web-link', { key })).user
    return person
  }

  /** Asks the bot for a link that logs this person in once. */
  async loginLink(): Promise<string> {
    const isLink = ({ url }: Button) => url?.includes('#k=') === true
    return (await this.ask({ text: '/web' }, isLink)).buttons?.flat().find(isLink)?.url ?? ''
  }

  /** Opens an address of the web app, logged in as this person. */
  async open(page: Page, path: string): Promise<void> {
    await page.context().addCookies((await this.api.storageState()).cookies)
    await page.goto(this.url + path)
  }

  async call<T>(operation: string, data?: object): Promise<T> {
    const [method, path = ''] = operation.split(' ')
    const answer = await this.api.fetch(path, { method, data })
    const text = await answer.text()
    expect(answer.ok(), `${operation}: ${text}`).toBe(true)
    return JSON.parse(text || 'null') as T
  }

  private async inChat<T>(path: string, body: object): Promise<T> {
    const headers = { 'Content-Type': 'application/json' }
    const done = await fetch(this.chat + path, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    })
    if (!done.ok) throw new Error(await done.text())
    return (await done.json()) as T
  }

  /** Writes to the bot, and does not wait for its answer. */
  async post(message: object): Promise<Sent> {
    return (await this.inChat<{ messages: [Sent] }>('/messages', message)).messages[0]
  }

  /** Writes to the bot and returns the next answer that has such a button. */
  private async ask(message: object, wanted: (button: Button) => boolean): Promise<Message> {
    const { id } = await this.post(message)
    const hasButton = (one: Message) => one.buttons?.flat().some(wanted)
    for (let rev = 0, tries = 0; tries < 60; tries++) {
      const news = await fetch(`${this.chat}?after_rev=${rev}&wait=10s`)
      const chat = (await news.json()) as { rev: number; messages: Message[] }
      const answer = chat.messages.find((one) => one.id > id && hasButton(one))
      if (answer) return answer
      rev = chat.rev
    }
    throw new Error('the bot does not answer')
  }

  /** Sends files to the bot, moves them into a folder, and returns their ids in the same order. */
  send(media: object[], folder = 0): Promise<number[]> {
    return this.receive(media.length, folder, async () => {
      for (const one of media) await this.post({ media: one })
    })
  }

  /** Sends one document twice, and tells the bot to keep both. */
  sendTwice(media: object, folder: number): Promise<number[]> {
    return this.receive(2, folder, async () => {
      await this.post({ text: '/help' }) // a text ends a summary, which has no such button
      const source = { document_id: (await this.post({ media })).media?.document_id }
      const text = 'Keep a second copy'
      const { id } = await this.ask(
        { media: { kind: 'document', source } },
        (one) => one.text === text,
      )
      await this.inChat('/press', { message_id: id, text, wait: '10s' })
    })
  }

  private async receive(count: number, folder: number, send: () => Promise<void>) {
    const root = 'GET /api/files?folder_id=0&sort=created_at&order=desc'
    const total = async () => (await this.call<Schemas['FileList']>(`${root}&per_page=1`)).total
    const before = await total()
    await send()
    const often = { intervals: [50, 100, 200] }
    await expect.poll(total, often).toBe(before + count)
    const { ids = [] } = await this.call<Schemas['FileList']>(`${root}&fields=id`)
    const sent = ids.slice(0, count).reverse()
    for (let at = 0; folder !== 0 && at < sent.length; at += 1000)
      await this.call('POST /api/files/batch-move', {
        ids: sent.slice(at, at + 1000),
        folder_id: folder,
      })
    return sent
  }

  async addFolder(name: string, parent = 0): Promise<number> {
    return (await this.call<{ id: number }>('POST /api/folders', { name, parent_id: parent })).id
  }

  file(id: number | undefined): Promise<File> {
    return this.call(`GET /api/files/${id ?? 0}`)
  }

  /** Returns the names of the first hundred files of a folder, by name. */
  async namesIn(folder: number): Promise<string[]> {
    const path = `/api/files?folder_id=${folder}&sort=name&per_page=100`
    return (await this.call<Schemas['FileList']>(`GET ${path}`)).files.map((one) => one.file_name)
  }

  async watch(id: number | undefined, position: number): Promise<void> {
    await this.call(`PUT /api/files/${id ?? 0}/progress`, { position })
  }
}

let seed = 1_000

/** A file on this machine, sent as a file: Telegram knows nothing about its content. */
export function sentFile(path: string, file_name = basename(path)): object {
  return { kind: 'document', file_name, source: { path } }
}

/** A small file of its own. */
export function note(file_name: string): object {
  return { kind: 'document', file_name, source: { seed: seed++, size: 900 } }
}

/** A video for lists. Its bytes are synthetic, so it does not play. */
export function film(file_name: string, minutes = 100, thumb?: string): object {
  return {
    ...{ kind: 'video', file_name, duration: minutes * 60, width: 1920, height: 1080 },
    source: { seed: seed++, size: minutes * 14_000_000 },
    thumb: thumb && { path: thumb },
  }
}

/** Small files with the names "Note 1.txt" and so on. */
export function notes(count: number, name = 'Note'): object[] {
  return Array.from({ length: count }, (_, i) => note(`${name} ${i + 1}.txt`))
}
