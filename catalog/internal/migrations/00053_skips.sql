-- The intro and the credits that were found in the sound of an episode (internal/media/skips). A row of these tables counts
-- only while its file has the same bytes.
CREATE TABLE episode_skips (
    file_id   INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    bytes_key TEXT NOT NULL, -- seekable.Key
    result    TEXT NOT NULL  -- JSON (skips.Result)
);

-- The fingerprints of the episodes that were read last.
CREATE TABLE episode_sounds (
    file_id   INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    bytes_key TEXT    NOT NULL,
    known     INTEGER NOT NULL,
    complete  BOOLEAN NOT NULL,
    stored_at {time}  NOT NULL,
    sound     {blob}  NOT NULL -- gob (skips.Sound)
);
