{no timeout}

-- What each ingest job has done, or must still do, for each file.
CREATE TABLE ingest_tasks (
    file_id INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    job     TEXT    NOT NULL,
    version INTEGER NOT NULL DEFAULT 0,     -- of the job when it last finished this file; 0 = never
    due_at  {time},                         -- NULL = finished
    slow    BOOLEAN NOT NULL DEFAULT false, -- true for old files and for further tries
    tries   INTEGER NOT NULL DEFAULT 0,
    result  TEXT,                           -- JSON, for jobs that store nothing elsewhere
    PRIMARY KEY (file_id, job)
);
CREATE INDEX ingest_tasks_due ON ingest_tasks (job, slow, due_at DESC) WHERE due_at IS NOT NULL;

-- Thumbnails and tags that are there count as done. The others stay due, images last.
INSERT INTO ingest_tasks (file_id, job, version) SELECT file_id, 'thumbnail', 1 FROM thumbs WHERE etag IS NOT NULL;
INSERT INTO ingest_tasks (file_id, job, due_at) SELECT id, 'thumbnail',
        CASE file_type WHEN 'image' THEN {sqlite: 1000}{postgres: to_timestamp(1)} ELSE {sqlite: 2000}{postgres: to_timestamp(2)} END
    FROM files WHERE id IN (SELECT file_id FROM thumbs WHERE bytes IS NULL);
INSERT INTO ingest_tasks (file_id, job, version, due_at) SELECT id, 'tags',
        CASE WHEN tags IS NULL THEN 0 ELSE 1 END,
        CASE WHEN tags IS NULL THEN {sqlite: 1000}{postgres: to_timestamp(1)} END
    FROM files WHERE file_type IN ('audio', 'image');
-- No film has stored tracks yet. The leader reads them slowly, as it does for each file without a row.
INSERT INTO ingest_tasks (file_id, job, version) SELECT id, 'contents', 1 FROM files WHERE file_type = 'image' OR file_type = 'audio' AND duration > 0;
