import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { WAIT_LIMIT } from '../src/testing/wait'
import { freePort } from './demo'

type Response = [type: 1, id: number, error: { message: string } | null, result: { value: unknown }]

/** Debian's Firefox, through its protocol Marionette. Playwright controls only its own build of Firefox. */
export class Firefox {
  private readonly profile = mkdtempSync(join(tmpdir(), 'teleplay-firefox-'))
  private readonly process
  /** Firefox plays no sound without a device, so it gets one that discards the sound. */
  private readonly speaker
  private socket?: Socket
  private received = Buffer.alloc(0)

  private constructor(port: number) {
    const preferences = { 'marionette.port': port, 'media.autoplay.default': 0 }
    const lines = Object.entries(preferences).map(([name, to]) => `user_pref("${name}", ${to});\n`)
    writeFileSync(join(this.profile, 'user.js'), lines.join(''))
    const flags = ['--headless', '--marionette', '--no-remote', '--profile', this.profile]
    const socket = join(this.profile, 'pulse')
    const env = { PATH: process.env.PATH, HOME: this.profile, PULSE_SERVER: `unix:${socket}` }
    const modules = ['null-sink', `native-protocol-unix auth-anonymous=1 socket=${socket}`]
    this.speaker = spawn(
      'pulseaudio',
      ['-n', '--exit-idle-time=-1', ...modules.map((name) => `--load=module-${name}`)],
      { env, stdio: 'ignore' },
    )
    this.process = spawn('firefox-esr', flags, { env, stdio: 'ignore' })
  }

  static async start(): Promise<Firefox> {
    const port = await freePort()
    const firefox = new Firefox(port)
    try {
      await Promise.all([once(firefox.speaker, 'spawn'), once(firefox.process, 'spawn')])
      await expect(async () => {
        firefox.socket = connect(port, '127.0.0.1')
        await once(firefox.socket, 'connect')
      }).toPass({ intervals: [250] })
      await firefox.read() // the greeting
      await firefox.send('WebDriver:NewSession', { timeouts: { script: WAIT_LIMIT } })
    } catch (error) {
      await firefox.stop()
      throw error
    }
    return firefox
  }

  async stop(): Promise<void> {
    this.socket?.destroy()
    for (const child of [this.process, this.speaker]) if (child.kill()) await once(child, 'exit')
    rmSync(this.profile, { recursive: true, maxRetries: 10 })
  }

  async goto(url: string): Promise<void> {
    await this.send('WebDriver:Navigate', { url })
  }

  /** Runs a function in the page. It is sent as text, so it must use nothing from outside itself. */
  async evaluate<T, A>(run: (argument: A) => T | Promise<T>, argument?: A): Promise<T> {
    const script = `return (${run.toString()})(...arguments)`
    return (await this.send('WebDriver:ExecuteScript', { script, args: [argument] })) as T
  }

  private async send(command: string, parameters: object): Promise<unknown> {
    const text = JSON.stringify([0, 1, command, parameters])
    this.socket?.write(`${Buffer.byteLength(text)}:${text}`)
    const [, , error, result] = (await this.read()) as Response
    if (error) throw new Error(`${command}: ${error.message}`)
    return result.value
  }

  /** Reads one message: its length, a colon, and JSON. */
  private async read(): Promise<unknown> {
    for (;;) {
      const start = this.received.indexOf(':') + 1
      const end = start + Number(this.received.subarray(0, start - 1).toString())
      if (start > 0 && end <= this.received.length) {
        const text = this.received.subarray(start, end).toString()
        this.received = this.received.subarray(end)
        return JSON.parse(text)
      }
      if (!this.socket) throw new Error('Firefox is not connected')
      const more = this.socket.read() as Buffer | null
      if (more) this.received = Buffer.concat([this.received, more])
      else await once(this.socket, 'readable', { signal: AbortSignal.timeout(WAIT_LIMIT) })
    }
  }
}
