-- What people keep at home: a file, a folder, or the series to which the files in keep_episodes belong.
CREATE TABLE keeps (
    id         INTEGER PRIMARY KEY CHECK (id > 0),
    user_id    INTEGER NOT NULL REFERENCES users (id),
    file_id    INTEGER REFERENCES files (id) ON DELETE CASCADE,
    folder_id  INTEGER REFERENCES folders (id) ON DELETE CASCADE,
    series     TEXT    NOT NULL, -- the last known name of the series; '' = a file or a folder
    season     INTEGER NOT NULL, -- 0 = all seasons
    position   BIGINT  NOT NULL, -- higher for a newer keep
    CHECK ((file_id IS NULL OR folder_id IS NULL) AND (series = '') = (coalesce(file_id, folder_id) IS NOT NULL))
);
CREATE INDEX keeps_user ON keeps (user_id);
CREATE INDEX keeps_file ON keeps (file_id);
CREATE INDEX keeps_folder ON keeps (folder_id);

CREATE TABLE keep_episodes (
    keep_id INTEGER NOT NULL REFERENCES keeps (id) ON DELETE CASCADE,
    file_id INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    PRIMARY KEY (keep_id, file_id)
);
CREATE INDEX keep_episodes_file ON keep_episodes (file_id);

-- The limit for kept files that an administrator has set. No row or 0 = the default.
CREATE TABLE keep_limit (
    id    INTEGER PRIMARY KEY CHECK (id = 1),
    bytes BIGINT  NOT NULL CHECK (bytes >= 0)
);
