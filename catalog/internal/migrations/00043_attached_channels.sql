-- Channels whose files the library shows as a folder (internal/attach).
CREATE TABLE attached_channels (
    id           INTEGER PRIMARY KEY CHECK (id > 0),
    user_id      INTEGER NOT NULL REFERENCES users (id),
    channel      BIGINT  NOT NULL UNIQUE,
    title        TEXT    NOT NULL,
    folder_id    INTEGER REFERENCES folders (id) ON DELETE SET NULL, -- NULL = deleted for good, which detaches the channel
    folder_name  TEXT    NOT NULL,               -- when the newest scan was asked for, so that all posts are read with the same
    detached     BOOLEAN NOT NULL DEFAULT false, -- true = its files are being removed
    refusal      TEXT    NOT NULL DEFAULT '' CHECK (refusal IN ('', 'no_access', 'protected')),
    pts          INTEGER NOT NULL DEFAULT 0,     -- 0 = the newest scan has not stored it yet
    scan         INTEGER NOT NULL DEFAULT 1,     -- number of the newest scan that was asked for
    checked_scan INTEGER NOT NULL DEFAULT 1,     -- what scan was when refusal was last determined
    ended_scan   INTEGER NOT NULL DEFAULT 0,
    scanned      INTEGER NOT NULL DEFAULT 0,     -- the newest scan has read the message ids up to this one
    scan_end     INTEGER NOT NULL DEFAULT 0,
    scanned_at   {time}                          -- when ended_scan has ended
);
CREATE INDEX attached_channels_folder ON attached_channels (folder_id);

-- The posts of these channels. A post with a number never becomes a new file again, so what people have deleted stays away.
CREATE TABLE attached_posts (
    channel  BIGINT  NOT NULL,
    message  INTEGER NOT NULL,
    content  TEXT,             -- JSON, because a file is read together with the posts around it; NULL = deleted
    number   INTEGER,          -- NULL = it has never had a file; 0 = its file came into the library in another way
    name     TEXT    NOT NULL, -- this and reads_as are what the post said last about its file
    reads_as TEXT    NOT NULL,
    PRIMARY KEY (channel, message)
);

-- Channels to which people have added the bot. Telegram gives a bot no list of its channels.
CREATE TABLE channel_candidates (
    person   BIGINT NOT NULL, -- Telegram id
    channel  BIGINT NOT NULL,
    title    TEXT   NOT NULL,
    added_at {time} NOT NULL,
    PRIMARY KEY (person, channel)
);

-- The last flood wait that Telegram has demanded when a channel was read.
CREATE TABLE channel_flood_wait (
    id        INTEGER PRIMARY KEY CHECK (id = 1),
    ends_at   {time}  NOT NULL,
    for_posts BOOLEAN NOT NULL
);
