-- name_sort sorts the names of files and folders. name_key of a folder tells whether two folders have
-- the same name; name_key of a file has the words by which searches find it. series is the series to
-- which a video belongs (NULL = none), and episode its place there. When the catalog is opened, Go
-- computes them for all rows (store/stored_keys.go).

{no timeout}

{sqlite:
ALTER TABLE files ADD COLUMN series TEXT;
ALTER TABLE files ADD COLUMN episode BIGINT NOT NULL DEFAULT 0;
}
{postgres:
ALTER TABLE folders ALTER COLUMN name_sort TYPE BYTEA USING convert_to(name_sort, 'UTF8');
ALTER TABLE files ALTER COLUMN name_sort TYPE BYTEA USING convert_to(name_sort, 'UTF8'),
    ADD COLUMN series TEXT COLLATE "C",
    ADD COLUMN episode BIGINT NOT NULL DEFAULT 0;
}
CREATE INDEX files_series ON files (user_id, coalesce(folder_id, 0), series, episode) WHERE series IS NOT NULL AND deleted_at IS NULL;

-- The version of the functions that have computed these columns; 0 = the columns must be computed
-- again.
CREATE TABLE stored_keys (version INTEGER NOT NULL);
INSERT INTO stored_keys VALUES (0);

-- If Telegram did not know the length of a file, a player may have reported it.
UPDATE files SET duration = (SELECT duration FROM watch_progress p WHERE p.user_id = files.user_id AND p.file_id = files.id)
WHERE duration = 0 AND EXISTS (SELECT 1 FROM watch_progress p WHERE p.user_id = files.user_id AND p.file_id = files.id AND p.duration > 0);
