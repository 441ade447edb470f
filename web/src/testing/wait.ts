/** The time limit in ms for whatever a test waits for. It only ends a hang, so it is long enough for a busy machine. */
export const WAIT_LIMIT = 180_000

/** The limit for a whole test, which waits several times. */
export const TEST_LIMIT = 7 * WAIT_LIMIT
