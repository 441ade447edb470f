import { commonTexts } from './common'

/** Texts of "Who is watching?" and of the PIN pad. */
export const chooserTexts = {
  title: 'Who is watching?',
  child: (age: number | null) => (age === null ? 'Child' : `Up to age ${age}`),
  needsPin: 'Needs the PIN',
  ownDevice: 'Only I use this device. Don’t ask again.',
  setPin:
    'Anybody can choose any profile. To prevent that, set a PIN on a phone or computer, in Settings, Profiles.',
  enterPin: 'Enter the PIN',
  toWatchAs: (name: string) => `To watch as ${name}`,
  toLogOut: 'To log out',
  toLogIn: 'To log in as another person',
  digits: (n: number) => `Digits entered: ${n}`,
  erase: 'Delete the last digit',
  submit: 'OK',
  tooShort: 'A PIN has 4 to 8 digits.',
  wrong: 'This PIN is wrong. Try again.',
  wait: (seconds: number) =>
    `Too many wrong PINs. Try again in ${seconds > 90 ? commonTexts.minutes(Math.ceil(seconds / 60)) : commonTexts.seconds(seconds)}.`,
  forgotten:
    'Forgot the PIN? Send /web to the bot, open its link on your own device, and set a new PIN in Settings.',
}

const quoted = (names: string[]) => {
  const all = names.map((name) => `“${name}”`)
  return all.length > 1 ? `${all.slice(0, -1).join(', ')} and ${all.at(-1)}` : all.join('')
}

/** Texts of the settings for profiles. */
export const profileTexts = {
  profiles: 'Profiles',
  hint: 'Each profile has its own progress, favourites and languages, and needs no Telegram account. A child sees only what you choose, and can only watch.',
  add: 'Add a profile',
  edit: 'Edit',
  editNamed: (name: string) => `Edit ${name}`,
  remove: 'Remove',
  removeNamed: (name: string) => `Remove ${name}`,
  removeTitle: (name: string) => `Remove the profile “${name}”?`,
  removeText: (child: boolean) =>
    `Its progress, favourites and languages are deleted for good. Your files stay.${child ? ' Devices that use this profile are logged out.' : ''}`,
  save: 'Save',
  name: 'Name',
  needsName: 'Enter a name.',
  kind: 'Who is it for?',
  kinds: { adult: 'Adult', child: 'Child' },
  age: 'Age limit in years (optional)',
  badAge: (most: number) => `Enter an age from 0 to ${most}.`,
  folders: 'Folders for this child',
  lostFolder: 'A folder that is no longer available',
  needsLimit: 'Set an age limit, or choose at least one folder.',
  adultSees: (name: string) =>
    `${name || 'This adult'} sees your whole library, and may do everything that you may.`,
  seesNothing: (name: string) => `${name || 'This child'} sees nothing yet.`,
  childSees(name: string, folders: string[], age: number | null): string {
    const who = name || 'This child'
    const rated = `all films and series that are rated for age ${age}${age === 0 ? '' : ' or younger'}`
    if (age === null) return `${who} sees only what is in ${quoted(folders)}, whatever its rating.`
    if (folders.length === 0) return `${who} sees ${rated}. Anything without a rating stays hidden.`
    return `${who} sees what is in ${quoted(folders)}, and ${rated}. Anything rated for an older age stays hidden, also in ${folders.length > 1 ? 'these folders' : 'this folder'}.`
  },
  pin: 'PIN',
  pinHint:
    'With a PIN, children cannot leave their profiles. All adults of this account use the same PIN.',
  hasPin: 'A PIN is set',
  noPin: 'No PIN is set',
  noPinAdvice: 'Anybody at your devices can choose any profile.',
  withoutPin: 'Children can then choose any profile, and see and change your whole library.',
  setPin: 'Set a PIN',
  changePin: 'Change the PIN',
  removePin: 'Remove the PIN',
  newPin: 'New PIN (4 to 8 digits)',
  repeatPin: 'Repeat the PIN',
  pinsDiffer: 'The two PINs differ. Enter the same PIN in both fields.',
}
