-- The texts and pictures of works (works/details.go). They are read or fetched again after a restore.

ALTER TABLE works ADD COLUMN age_chosen BOOLEAN NOT NULL DEFAULT false; -- true = a person has set min_age
ALTER TABLE works ADD COLUMN rating_age INTEGER; -- min_age unless a person has set one; NULL = unknown

CREATE TABLE work_details (
    work_id        INTEGER PRIMARY KEY REFERENCES works (id) ON DELETE CASCADE,
    original_title TEXT NOT NULL DEFAULT '',
    plot           TEXT NOT NULL DEFAULT '',
    rating         TEXT NOT NULL DEFAULT '',
    provider       TEXT NOT NULL DEFAULT '',   -- '' = the work has no texts
    url            TEXT NOT NULL DEFAULT '',
    decided_by     TEXT NOT NULL DEFAULT '',
    notes          TEXT NOT NULL DEFAULT '[]', -- JSON: problems with NFO files and artwork
    digest         TEXT NOT NULL DEFAULT '',   -- changes with anything that people see
    due_at         {time},                     -- when the worker takes the unchanged work again; NULL = never
    memo           TEXT                        -- JSON (details.Memo)
);
CREATE INDEX work_details_due_at ON work_details (due_at) WHERE due_at IS NOT NULL;

CREATE TABLE work_genres (
    work_id  INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    position INTEGER NOT NULL,
    genre    TEXT    NOT NULL,
    PRIMARY KEY (work_id, genre)
);

CREATE TABLE work_episodes (
    file_id INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    work_id INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    title   TEXT    NOT NULL,
    plot    TEXT    NOT NULL
);
CREATE INDEX work_episodes_work ON work_episodes (work_id);

CREATE TABLE work_pictures (
    work_id INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    name    TEXT    NOT NULL, -- poster, backdrop, or file<id> for an episode
    etag    TEXT    NOT NULL,
    origin  TEXT    NOT NULL DEFAULT '', -- the file or the URL from which it was made
    bytes   {blob}    NOT NULL CHECK (length(bytes) BETWEEN 1 AND 524288),
    PRIMARY KEY (work_id, name)
);
