import streams from 'node:stream/web'

// jsdom has no streams, and msw needs them as soon as it is imported.
Object.assign(globalThis, streams)
