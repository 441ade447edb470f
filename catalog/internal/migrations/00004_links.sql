-- Public links. The token of a link is not stored. Its hash identifies the row, and the API computes
-- the token again from salt and a secret of its own.
-- shared says that the app shows this link with the file.
CREATE TABLE links (
    id            INTEGER PRIMARY KEY CHECK (id > 0),
    user_id       INTEGER NOT NULL REFERENCES users (id),
    file_id       INTEGER,
    folder_id     INTEGER,
    salt          BYTEA   NOT NULL,
    token_hash    BYTEA   NOT NULL UNIQUE,
    password_hash TEXT    NOT NULL, -- '' = none
    shared        BOOLEAN NOT NULL, -- the one that its file shows
    created_at    {time}  NOT NULL,
    expires_at    {time}  NOT NULL,
    FOREIGN KEY (user_id, file_id) REFERENCES files (user_id, id),
    FOREIGN KEY (user_id, folder_id) REFERENCES folders (user_id, id),
    CHECK ((file_id IS NULL) <> (folder_id IS NULL)),
    CHECK (NOT shared OR (file_id IS NOT NULL AND password_hash = ''))
);
CREATE UNIQUE INDEX links_shared ON links (file_id) WHERE shared;
CREATE INDEX links_file ON links (user_id, file_id);
CREATE INDEX links_folder ON links (user_id, folder_id);
CREATE INDEX links_over ON links (expires_at);
