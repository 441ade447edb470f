{no timeout}

-- Both columns count only while they equal missing_at, so a file that is lost a second time starts afresh.
-- The bot has told the owner that the file is missing.
ALTER TABLE files ADD COLUMN told_missing_at {time};
-- A person has stopped keeping the missing file, so the nodes may release its last copy.
ALTER TABLE files ADD COLUMN released_missing_at {time};
CREATE INDEX files_missing ON files (missing_at) WHERE missing_at IS NOT NULL;

-- The weekly comparison of the library with the storage channel.
CREATE TABLE post_round (
    id        INTEGER PRIMARY KEY CHECK (id = 1),
    began_at  {time} NOT NULL,
    next_post INTEGER NOT NULL -- 0 = the round has ended
);
