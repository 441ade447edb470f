-- The files that each user has sent from a source (internal/ingest/sources). A row stays when its file is deleted.
CREATE TABLE sources (
    user_id     INTEGER NOT NULL REFERENCES users (id),
    folder_id   INTEGER NOT NULL, -- where the source led; 0 = the root folder. It may have been deleted since
    name_key    {key}    NOT NULL, -- the file's name in the source, for comparing
    path        TEXT    NOT NULL, -- the source from the user's root folder, as it was spelled
    file_size   BIGINT  NOT NULL,
    fingerprint TEXT    NOT NULL, -- '' = unknown
    file_id     INTEGER REFERENCES files (id) ON DELETE SET NULL,
    sent        BOOLEAN NOT NULL, -- false = the file was in the library already
    replaced    BOOLEAN NOT NULL  -- true = the user has sent a later version
);
CREATE INDEX sources_name ON sources (user_id, folder_id, name_key);
CREATE INDEX sources_file ON sources (file_id);

-- The folders to which the names in a user's sources have led. A row stays when its folder is renamed, moved or deleted.
CREATE TABLE source_folders (
    user_id   INTEGER NOT NULL REFERENCES users (id),
    parent_id INTEGER NOT NULL, -- 0 = the root folder
    name_key  {key}    NOT NULL,
    folder_id INTEGER NOT NULL,
    was_open  BOOLEAN NOT NULL, -- true = others could see the folder
    PRIMARY KEY (user_id, parent_id, name_key, folder_id)
);
CREATE INDEX source_folders_folder ON source_folders (folder_id);
