{no timeout}

-- It equals deleted_at if the file does not expire in the trash. Earlier versions let an upload replace any file with its
-- name, so what they have put there may be the only copy of another photo or film.
ALTER TABLE files ADD COLUMN held_at {time};
UPDATE files SET held_at = deleted_at WHERE deleted_at IS NOT NULL AND replaced_at = deleted_at;
