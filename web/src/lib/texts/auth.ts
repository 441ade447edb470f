/** Texts of the logins and of the account menu. `Backticks` mark what people type. */
export const authTexts = {
  motto: 'Your films and music, from your own Telegram channel.',
  account: (name: string) => `Account, ${name}`,
  nameless: 'you',
  switchProfile: 'Switch profile',
  profileOf: (name: string) => `A profile of ${name}`,
  logOut: 'Log out',
  logInWithCode: 'Log in with a code',
  outage:
    'You can log in here when the connection is back. Devices that are logged in still play what is at home.',

  shownCode: {
    title: 'Log in with Telegram',
    loading: 'Getting a code',
    theBot: 'the bot',
    send: (bot: string, code: string) =>
      `Scan the QR code, open Telegram here, or send ${bot} \`/login ${code}\``,
    spoken: (code: string) => `Code ${code.split('').join(' ')}`,
    match: 'When the bot asks, tap',
    qrCode: (bot: string) => `QR code that opens ${bot}`,
    openTelegram: 'Open Telegram',
    waiting: 'Waiting for you in Telegram',
    reconnecting: 'Can’t reach TelePlay. Reconnecting…',
    newCodeIn: 'New code in',
    newCode: 'Show a new code',
    typeInstead: 'Type a code from the bot',
    linkInstead: 'Or send `/web` to the bot, and open its link on this device.',
    refused: {
      title: 'The login was refused',
      text: 'Somebody tapped “Not me” or another number in Telegram. If that was a mistake, try again with a new code.',
    },
    expired: { title: 'This code has expired', text: 'A new one is on its way.' },
    limited: {
      title: 'Too many codes from here',
      text: 'You can log in now in the ways below. Time until the next code:',
    },
    away: {
      title: 'Can’t reach TelePlay',
      text: 'Is the server running, and are you on its network? The code appears as soon as it is back.',
    },
  },

  typedCode: {
    title: 'Type a code from the bot',
    text: 'Send `/login` to the bot in Telegram. It replies with a code of six digits.',
    field: 'Code from the bot',
    keypad: 'Digits',
    erase: 'Delete the last digit',
    submit: 'Log in',
    back: 'Show the QR code',
    confirm: 'Now tap “Yes, log in” in Telegram.',
    short: 'The code has six digits.',
    unknown: 'TelePlay does not accept this code. Check the digits, or get a new code with /login.',
    expired: 'This code has expired. Get a new one with /login.',
    refused:
      'The login was refused in Telegram. If that was a mistake, get a new code with /login.',
  },

  link: {
    title: 'Welcome to TelePlay',
    loading: 'Looking at the link …',
    logInAs: (name: string) => `Log in as ${name}`,
    stays: 'You’ll stay logged in on this browser.',
    dead: {
      title: 'This link does not work any more',
      text: 'A link works once and for a minute. Send `/web` to the bot for a new one.',
    },
  },

  inTelegram: {
    loading: 'Logging in …',
    failed: {
      title: 'Telegram could not log you in',
      text: 'Close this window and open it from the chat again.',
    },
    needsTab: {
      title: 'TelePlay needs its own tab',
      text: 'Telegram’s website shows apps in a small window, where TelePlay cannot log you in.',
    },
    openTab: 'Open TelePlay',
  },

  afterSetup: {
    title: 'The settings are saved',
    starting: 'TelePlay is starting …',
    failed: 'The automatic login has failed. If TelePlay has not started, its log says why.',
  },
}
