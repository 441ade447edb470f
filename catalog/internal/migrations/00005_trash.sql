{no timeout}

CREATE INDEX files_trash ON files (user_id, deleted_at) WHERE deleted_at IS NOT NULL;
CREATE INDEX files_purge ON files (deleted_at) WHERE deleted_at IS NOT NULL;
CREATE INDEX folders_purge ON folders (deleted_at) WHERE deleted_at IS NOT NULL;
