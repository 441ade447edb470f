{no timeout}

-- The hash of the content of a file's posts (internal/ingest/fingerprint); NULL = unknown.
ALTER TABLE files ADD COLUMN content_hash TEXT;
-- It equals deleted_at if a later version has put the file into the trash.
ALTER TABLE files ADD COLUMN replaced_at {time};
UPDATE files SET replaced_at = deleted_at WHERE deleted_at IS NOT NULL AND id IN (SELECT file_id FROM sources WHERE replaced);

-- See teleplay.Original. The hash in sources outlasts the file.
ALTER TABLE sources ADD COLUMN login INTEGER NOT NULL DEFAULT 0;
ALTER TABLE sources ADD COLUMN local_path TEXT NOT NULL DEFAULT '';
ALTER TABLE sources ADD COLUMN modified BIGINT NOT NULL DEFAULT 0;
ALTER TABLE sources ADD COLUMN content_hash TEXT NOT NULL DEFAULT '';
CREATE INDEX sources_size ON sources (user_id, file_size, fingerprint);
ALTER TABLE uploads ADD COLUMN login INTEGER NOT NULL DEFAULT 0;
ALTER TABLE uploads ADD COLUMN local_path TEXT NOT NULL DEFAULT '';
ALTER TABLE uploads ADD COLUMN modified BIGINT NOT NULL DEFAULT 0;
ALTER TABLE uploads ADD COLUMN content_hash TEXT NOT NULL DEFAULT '';
ALTER TABLE uploads ADD COLUMN confirmed BOOLEAN NOT NULL DEFAULT false;

-- The parts of unfinished uploads; see fingerprint.Part.
CREATE TABLE upload_parts (
    upload_id INTEGER NOT NULL REFERENCES uploads (id) ON DELETE CASCADE,
    part      INTEGER NOT NULL,
    sha256    {blob}    NOT NULL,
    zeros     INTEGER NOT NULL,
    PRIMARY KEY (upload_id, part)
);

-- Files that have not replaced their earlier versions, until a person decides; see sources.Doubt.
CREATE TABLE doubts (
    file_id INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    old_id  INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    reason  TEXT    NOT NULL
);
CREATE INDEX doubts_old ON doubts (old_id);
