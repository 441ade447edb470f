/** What Home tells an administrator when Telegram refuses the storage channel. */
export const remedyTexts = {
  removed: (bot = 'the bot') =>
    `If ${bot} was removed from the channel, add it again as an administrator. Everything then works as before.`,
  deleted:
    'If the channel was deleted, move the library to a new one. The files that are at home are sent there.',
  moveAway: 'Move the library to a new channel. The files that are at home are sent there.',
  move: 'Move to a new channel',
}
