/** What runs in this page and would end with it. The app does not reload itself meanwhile. */
export const running = new Set<'player' | 'uploads'>()
