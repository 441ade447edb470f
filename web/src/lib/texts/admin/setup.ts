/** Texts of the set-up. The server writes its steps. `Backticks` mark what people type. */
export const setupTexts = {
  title: 'Set up TelePlay',
  codeIs: 'TelePlay printed a code of six digits when it started. You find it:',
  codePlaces: [
    'in the terminal in which you started TelePlay,',
    'after installing the package, with `sudo journalctl -u teleplay`,',
    'with Docker, with `docker compose logs`,',
    'on a hosting platform, on the page with the logs.',
  ],
  code: 'Code',
  begin: 'Begin',

  finishedSteps: 'Finished steps',
  progress: (step: number, steps: number) => `Step ${step} of ${steps}`,
  qrCode: (label: string) => `QR code: ${label}`,
  scan: 'Or scan this with your phone.',
  testing: 'Testing …',
  back: 'Back',
  stop: 'Stop',
  continues: 'This can take some minutes. It continues if you close or reload this page.',
  report: 'What was restored',

  unreachable: 'TelePlay does not answer. Check that it is running, and try again.',
  taken: 'The set-up is open elsewhere',
  finished: {
    title: 'TelePlay is set up',
    text: 'To change a setting, stop TelePlay and run `teleplay setup`.',
  },
  openLibrary: 'Open the library',
}

export const firstLoginTexts = {
  title: 'The settings are saved',
  starting: 'TelePlay is starting …',
  notStarted: 'TelePlay does not serve the library yet. Its log says why.',
  failed: 'The automatic login has failed. If TelePlay has not started, its log says why.',
}
