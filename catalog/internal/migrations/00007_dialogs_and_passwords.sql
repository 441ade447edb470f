-- The open question of the bot in each chat. The next text in the chat answers it.
CREATE TABLE dialogs (
    chat       BIGINT  NOT NULL PRIMARY KEY,
    question   TEXT    NOT NULL,
    target     INTEGER NOT NULL, -- the file or folder that it is about, 0 = the root
    expires_at {time}  NOT NULL
);

CREATE TABLE app_passwords (
    id         INTEGER PRIMARY KEY CHECK (id > 0),
    user_id    INTEGER NOT NULL REFERENCES users (id),
    name       TEXT    NOT NULL,
    hash       BYTEA   NOT NULL UNIQUE,
    created_at {time}  NOT NULL,
    revoked_at {time}
);
CREATE INDEX app_passwords_user ON app_passwords (user_id);

-- Hashes of login data that Telegram has signed and that was used. Each can be used only once.
CREATE TABLE used_words (
    hash       BYTEA   NOT NULL PRIMARY KEY,
    expires_at {time}  NOT NULL
);
