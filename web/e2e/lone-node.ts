import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect } from '@playwright/test'
import { freePort, NO_LIMITS } from './demo'
import { Person } from './household'

interface Bot {
  id: number
  token: string
}

export interface Telegram {
  control_url: string
  dc_addrs: [string]
  api_id: number
  api_hash: string
  channel_id: number
  bots: [Bot, Bot]
  users: [{ id: number }]
}

/** A node that can be restarted while its fake Telegram keeps running. The demo cannot do that. */
export class LoneNode {
  owner!: Person
  fake!: Telegram
  private telegram!: ChildProcess
  private node?: ChildProcess
  url = ''
  private settings: Record<string, string> = {}

  constructor(
    private readonly dir: string,
    private readonly moreSettings: Record<string, string> = {},
  ) {}

  get pid(): number {
    return this.node?.pid ?? NaN
  }

  async start(): Promise<void> {
    const child = this.launch([
      'fake-telegram',
      '--json',
      '--data=telegram',
      '--public-key-out=key.pem',
      '--listen=127.0.0.1:0',
      '--control=127.0.0.1:0',
    ])
    this.telegram = child
    const [line] = (await once(createInterface(child.stdout), 'line')) as [string]
    this.fake = JSON.parse(line) as Telegram
    const { dc_addrs, api_id, api_hash, channel_id, bots, users } = this.fake
    const port = await freePort()
    this.url = `http://127.0.0.1:${port}`
    this.settings = {
      TELEGRAM_DC_ADDR: dc_addrs[0],
      TELEGRAM_PUBLIC_KEY_FILE: 'key.pem',
      TELEGRAM_API_ID: String(api_id),
      TELEGRAM_API_HASH: api_hash,
      TELEGRAM_BOT_TOKEN: bots[0].token,
      TELEGRAM_STORAGE_CHANNEL_ID: String(channel_id),
      AUTH_USERS: String(users[0].id),
      JWT_SECRET: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4',
      WEB_BASE_URL: this.url,
      SERVER_HOST: '127.0.0.1',
      SERVER_PORT: String(port),
      PRIVATE_BIND: `127.0.0.1:${port + 1}`,
      DATA_DIR: 'node',
      LOG_LEVEL: 'error',
      ...this.moreSettings,
    }
    await this.serve()
    this.owner = await this.logIn(bots[0])
  }

  /** Calls the control API of the fake. */
  readonly inTelegram = async <T>(method: string, path: string, body?: object): Promise<T> => {
    const response = await fetch(this.fake.control_url + path, {
      method,
      body: JSON.stringify(body),
    })
    const text = await response.text()
    expect(response.ok, text).toBe(true)
    return JSON.parse(text || 'null') as T
  }

  async restart(changed: Record<string, string>): Promise<void> {
    await this.kill()
    Object.assign(this.settings, changed)
    await this.serve()
  }

  /** Restarts the node with another main bot. Returns a function that lets the owner write to that bot. */
  async changeBot(): Promise<() => Promise<Person>> {
    const [, bot] = this.fake.bots
    await this.restart({ TELEGRAM_BOT_TOKEN: bot.token })
    return () => this.logIn(bot)
  }

  /** Starts the stopped node with the same settings and an empty folder, and logs the owner in there. */
  async startNewLibrary(): Promise<Person> {
    this.settings.DATA_DIR = 'new'
    await this.serve()
    return this.logIn(this.fake.bots[0])
  }

  /** Restarts the node with an empty folder, another address and no settings. Returns the link to its set-up. */
  async startSetup(): Promise<string> {
    await this.kill()
    const port = await freePort()
    this.url = `http://127.0.0.1:${port}`
    this.settings = {
      TELEGRAM_DC_ADDR: this.fake.dc_addrs[0],
      TELEGRAM_PUBLIC_KEY_FILE: 'key.pem',
      SERVER_HOST: '127.0.0.1',
      SERVER_PORT: String(port),
      PRIVATE_BIND: `127.0.0.1:${port + 1}`,
      DATA_DIR: 'new/restored',
      LOG_LEVEL: 'error',
    }
    const child = this.launch(['serve'])
    this.node = child
    for await (const line of createInterface(child.stdout)) {
      const link = /http\S+#k=\w+/.exec(line)
      if (link) return link[0]
    }
    throw new Error('teleplay has printed no link')
  }

  private logIn(bot: Bot): Promise<Person> {
    const { control_url, users } = this.fake
    return Person.logIn({ ready: { url: this.url, control_url, bot: bot.id } }, users[0].id)
  }

  /** Starts the node, and waits until it answers at this path. */
  async serve(path = '/ready'): Promise<void> {
    const child = this.launch(['serve'])
    child.stdout.resume()
    this.node = child
    await answers(this.url + path)
  }

  async kill(child = this.node): Promise<void> {
    if (child?.kill('SIGKILL')) await once(child, 'exit')
  }

  async stop(): Promise<void> {
    await this.kill()
    await this.kill(this.telegram)
  }

  /** Runs a command with the settings of the node. */
  launch(args: string[]) {
    return launch(this.dir, this.settings, args)
  }
}

/** Starts the program with only these settings. A node gets no rate limits. */
export function launch(cwd: string, env: Record<string, string>, args: string[]) {
  const program = join(import.meta.dirname, '../../bin/teleplay')
  const all = args[0] === 'serve' ? [...args, NO_LIMITS] : args
  return spawn(program, all, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] })
}

/** Waits until a request to this address succeeds. */
export async function answers(url: string): Promise<void> {
  const ok = () =>
    fetch(url).then(
      ({ ok }) => ok,
      () => false,
    )
  await expect.poll(ok, { intervals: [100] }).toBe(true)
}
