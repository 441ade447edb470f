{no timeout}

-- For the revision of a library.
CREATE INDEX files_changed ON files (user_id, updated_at) WHERE deleted_at IS NULL;
CREATE INDEX folders_changed ON folders (user_id, updated_at) WHERE deleted_at IS NULL;

-- Telegram documents of which a user has more than one file, including the trash.
CREATE TABLE doubles (
    user_id     INTEGER NOT NULL,
    document_id BIGINT  NOT NULL,
    PRIMARY KEY (user_id, document_id)
);
CREATE INDEX files_document ON files (user_id, document_id) WHERE document_id IS NOT NULL;
INSERT INTO doubles SELECT user_id, document_id FROM files WHERE document_id IS NOT NULL GROUP BY 1, 2 HAVING count(*) > 1;

-- Responses to writes with an Idempotency-Key, encrypted by the API.
-- n counts the answers of the user.
CREATE TABLE answers (
    user_id    INTEGER NOT NULL REFERENCES users (id),
    key        TEXT    NOT NULL,
    n          BIGINT  NOT NULL, -- counts the user's
    request    BYTEA   NOT NULL, -- its SHA-256
    answer     BYTEA   NOT NULL,
    created_at {time} NOT NULL,
    PRIMARY KEY (user_id, key)
);
CREATE INDEX answers_count ON answers (user_id, n);
CREATE INDEX answers_over ON answers (created_at);
