/** What runs in this page and would end with it. The app does not reload itself meanwhile. */
export const running = new Set<'player' | 'uploads'>()

/** Reports whether a reload would end what runs, or close a dialog. */
export const isBusy = () => running.size > 0 || document.querySelector('dialog[open]') !== null
