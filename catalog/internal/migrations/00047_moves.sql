-- The newest move to another storage channel (internal/move/mover).
CREATE TABLE moves (
    id      INTEGER PRIMARY KEY CHECK (id = 1),
    channel BIGINT  NOT NULL,
    moved   INTEGER NOT NULL DEFAULT 0,
    saved   BOOLEAN NOT NULL DEFAULT false, -- the channel has a backup from after the last moved file
    told    BOOLEAN NOT NULL DEFAULT false  -- the administrators have got their message
);

-- The files that wait for new posts.
CREATE TABLE moving_files (
    file_id INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    former  BOOLEAN NOT NULL,              -- false = it is no part of a move: somebody has asked to send it again
    lost    BOOLEAN NOT NULL DEFAULT false -- it is neither in Telegram nor at home
);
CREATE INDEX moving_files_state ON moving_files (lost, former);

-- New posts that may exist, but that their files do not have yet. A row outlives its file, so that its post is deleted.
CREATE TABLE post_drafts (
    number    INTEGER NOT NULL, -- of the old post, of whose bytes the new one has size from start
    start     BIGINT  NOT NULL,
    size      BIGINT  NOT NULL,
    post_key  TEXT    NOT NULL, -- JSON, like document
    random_id BIGINT  NOT NULL,
    document  TEXT    NOT NULL,
    PRIMARY KEY (number, start, size)
);
