{no timeout}

-- tags is JSON (teleplay.Tags); NULL = the song or photo has not been read yet. taken_at is the time that
-- the camera showed, as if it were UTC.
ALTER TABLE files ADD COLUMN tags TEXT;
ALTER TABLE files ADD COLUMN taken_at {time};
CREATE INDEX files_tags_due ON files (id) WHERE tags IS NULL AND file_type IN ('audio', 'image') AND deleted_at IS NULL;
CREATE INDEX files_kind_taken ON files (user_id, file_type, coalesce(taken_at, created_at), id) WHERE deleted_at IS NULL;

-- Files that clients send to the node (teleplay.ResumableUpload). Such a file gets a source_chat, but no
-- source_message. The folder and the file may have been deleted since.
CREATE TABLE uploads (
    id          INTEGER PRIMARY KEY CHECK (id > 0),
    user_id     INTEGER NOT NULL REFERENCES users (id),
    folder_id   INTEGER NOT NULL,
    file_name   TEXT    NOT NULL,
    mime_type   TEXT    NOT NULL,
    file_size   BIGINT  NOT NULL CHECK (file_size > 0),
    fingerprint TEXT    NOT NULL,
    received    BIGINT  NOT NULL CHECK (received BETWEEN 0 AND file_size),
    random_id   BIGINT  NOT NULL,
    document    TEXT    NOT NULL, -- JSON (teleplay.UploadedDocument)
    file_id     INTEGER,
    expires_at  {time} NOT NULL
);
CREATE INDEX uploads_name ON uploads (user_id, file_name);
CREATE INDEX uploads_unfinished ON uploads (user_id, expires_at) WHERE file_id IS NULL;

-- One row: the highest id of a post from an upload, also if its file was deleted for good.
CREATE TABLE newest_upload (message INTEGER NOT NULL);
INSERT INTO newest_upload VALUES (0);
