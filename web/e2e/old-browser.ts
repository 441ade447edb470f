import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { WAIT_LIMIT } from '../src/testing/wait'
import { freePort } from './demo'

/** Chromium 77 exists only for this kind of machine. */
export const HAS_OLD_BROWSER = process.platform === 'linux' && process.arch === 'x64'

const PYTHON = join(import.meta.dirname, '../../.venv/chromium77/bin/python')

/**
 * Messages that are no faults: the 401 when a login page asks who is there, and a source in the
 * Content-Security-Policy that this browser does not know and ignores.
 */
const EXPECTED = /\/api\/auth\/|invalid source: ''wasm-unsafe-eval''/

/** The keys of a remote control, with their names in Qt. */
const qtKeys = {
  ArrowLeft: 'Left',
  ArrowUp: 'Up',
  ArrowRight: 'Right',
  ArrowDown: 'Down',
  Enter: 'Return',
  Escape: 'Escape',
  Backspace: 'Backspace',
  Back: 'Back',
}

interface Thrown {
  text: string
  exception?: { description?: string }
}

/** The events of the DevTools protocol that may tell of a fault. */
interface Events {
  'Runtime.exceptionThrown': { exceptionDetails: Thrown }
  'Runtime.consoleAPICalled': { type: string; args: { value?: string; description?: string }[] }
  'Log.entryAdded': { entry: { level: string; text: string; url?: string } }
  'Network.requestWillBeSent': { request: { url: string } }
}

interface Message {
  id?: number
  result?: unknown
  error?: { message: string }
  method?: string
  params?: unknown
}

/** A real Chromium 77, as in a television of 2021. Playwright cannot control such an old browser. */
export class OldBrowser {
  /** Errors in the console, and requests to other hosts than the first one that was opened. */
  readonly faults: string[] = []

  private readonly process
  /** Emits events by their name, and responses by their id. */
  private readonly messages = new EventEmitter()
  private lastId = 0
  private log = ''
  private origin?: string

  private constructor(port: number, width: number, height: number) {
    const script = join(import.meta.dirname, 'old-browser.py')
    this.process = spawn(PYTHON, [script, ...[port, width, height].map(String)])
    const failed = (why: string) => {
      if (this.messages.listenerCount('error') > 0) this.messages.emit('error', new Error(why))
    }
    this.process.on('error', () => failed('Chromium 77 is not installed. Run "make deps".'))
    this.process.on('close', () => failed(`Chromium 77 has ended:\n${this.log}`))
    this.process.stdin.on('error', () => undefined) // one of the two above follows
    this.process.stderr.on('data', (text) => (this.log = (this.log + String(text)).slice(-4_000)))
    createInterface(this.process.stdout).on('line', (line) => {
      const message = JSON.parse(line) as Message
      if (message.method) this.messages.emit(message.method, message.params)
      else this.messages.emit(String(message.id), message)
    })
    this.collectFaults()
  }

  /** Starts a browser without cookies. */
  static async start(width = 1280, height = 720): Promise<OldBrowser> {
    const browser = new OldBrowser(await freePort(), width, height)
    try {
      for (const domain of ['Page', 'Runtime', 'Log', 'Network'])
        await browser.send(`${domain}.enable`)
      await browser.send('Runtime.addBinding', { name: 'keyReleased' })
      const source = "addEventListener('keyup', () => keyReleased(''), true)"
      await browser.send('Page.addScriptToEvaluateOnNewDocument', { source })
    } catch (error) {
      await browser.stop()
      throw error
    }
    return browser
  }

  async stop(): Promise<void> {
    if (this.process.kill('SIGKILL')) await once(this.process, 'exit')
  }

  /** Opens an address, and waits until its page has loaded. */
  async goto(url: string): Promise<void> {
    this.origin ??= new URL(url).origin
    await Promise.all([this.next('Page.loadEventFired'), this.send('Page.navigate', { url })])
  }

  /** Runs a function in the page. It is sent as text, so it must not use `?.` or `??`. */
  async evaluate<T, A = undefined>(run: (argument: A) => T | Promise<T>, argument?: A): Promise<T> {
    const expression = `(${run.toString()})(${argument === undefined ? '' : JSON.stringify(argument)})`
    const { result, exceptionDetails } = (await this.send('Runtime.evaluate', {
      expression,
      awaitPromise: true,
      returnByValue: true,
    })) as { result: { value: T }; exceptionDetails?: Thrown }
    if (exceptionDetails) throw new Error(describe(exceptionDetails))
    return result.value
  }

  /** Gives the next pages the TV layout. This browser does not call itself a television. */
  async chooseTvLayout(): Promise<void> {
    await this.evaluate(() => {
      const stored = JSON.parse(String(localStorage.getItem('teleplay-preferences'))) as object
      localStorage.setItem('teleplay-preferences', JSON.stringify({ ...stored, layout: 'tv' }))
    })
  }

  /** Returns the visible text of the page. */
  text(): Promise<string> {
    return this.evaluate(() => document.body.innerText)
  }

  /** Returns the label or else the text of the element with the focus; "" if there is none. */
  focused(): Promise<string> {
    return this.evaluate(() => {
      const element = document.activeElement as HTMLElement
      if (element === document.body) return ''
      const label = element.getAttribute('aria-label')
      if (label !== null) return label
      const field = element.closest('label')
      if (field !== null) return field.innerText.trim()
      return element.innerText.trim()
    })
  }

  /** Presses keys one after the other. */
  async press(...keys: (keyof typeof qtKeys)[]): Promise<void> {
    for (const key of keys) await this.stroke(qtKeys[key])
  }

  /** Types ASCII characters. */
  async type(text: string): Promise<void> {
    if (/[^ -~]/.test(text)) throw new Error(`Qt can type only ASCII, and not "${text}"`)
    for (const key of text) await this.stroke(key)
  }

  async screenshot(path: string): Promise<void> {
    const { data } = (await this.send('Page.captureScreenshot')) as { data: string }
    writeFileSync(path, data, 'base64')
  }

  /** Presses a key, and waits until the page has got it. */
  private async stroke(key: string): Promise<void> {
    this.process.stdin.write(`${JSON.stringify({ key })}\n`)
    await this.next('Runtime.bindingCalled')
  }

  private async send(method: string, params: object = {}): Promise<unknown> {
    const id = ++this.lastId
    this.process.stdin.write(`${JSON.stringify({ id, method, params })}\n`)
    const { result, error } = (await this.next(String(id))) as Message
    if (error) throw new Error(`${method}: ${error.message}`)
    return result
  }

  private async next(name: string): Promise<unknown> {
    const signal = AbortSignal.timeout(WAIT_LIMIT)
    return (await once(this.messages, name, { signal }))[0]
  }

  private collectFaults(): void {
    const on = <K extends keyof Events>(name: K, fault: (event: Events[K]) => string | false) =>
      this.messages.on(name, (event: Events[K]) => {
        const text = fault(event)
        if (text !== false) this.faults.push(text)
      })
    on('Runtime.exceptionThrown', ({ exceptionDetails }) => describe(exceptionDetails))
    on(
      'Runtime.consoleAPICalled',
      ({ type, args }) =>
        /error|warning/.test(type) && args.map((arg) => arg.description ?? arg.value).join(' '),
    )
    on(
      'Log.entryAdded',
      ({ entry: { level, text, url = '' } }) =>
        /error|warning/.test(level) && !EXPECTED.test(text + url) && `${text} ${url}`,
    )
    on(
      'Network.requestWillBeSent',
      ({ request: { url } }) =>
        /^https?:/.test(url) && new URL(url).origin !== this.origin && `asked ${url}`,
    )
  }
}

function describe({ text, exception }: Thrown): string {
  return exception?.description ?? text
}
