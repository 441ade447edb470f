-- Logins of other projects' apps (logins/app_logins.go).

{no timeout}

{sqlite:
-- SQLite cannot change a constraint, so two tables are made again.
ALTER TABLE login_codes RENAME TO old_codes;
CREATE TABLE login_codes (
    id          INTEGER PRIMARY KEY CHECK (id > 0),
    code        TEXT    NOT NULL CHECK (length(code) = 6),
    kind        TEXT    NOT NULL CHECK (kind IN ('device', 'bare', 'app')),
    device_hash BYTEA   UNIQUE,
    address     TEXT    NOT NULL,
    user_agent  TEXT    NOT NULL,
    device_name TEXT    NOT NULL,
    client      TEXT    NOT NULL,
    match       INTEGER NOT NULL,
    user_id     INTEGER REFERENCES users (id),
    known_place BOOLEAN NOT NULL,
    state       TEXT    NOT NULL CHECK (state IN ('waiting', 'asked', 'approved', 'spent', 'refused', 'expired')),
    created_at  BIGINT  NOT NULL,
    expires_at  BIGINT  NOT NULL,
    scope       TEXT    NOT NULL DEFAULT 'all',
    profile_id  INTEGER, -- NULL = the user themself
    CHECK ((kind = 'bare') = (device_hash IS NULL)),
    -- A device code must have a number, so that a simple "yes" cannot confirm it.
    CHECK ((kind = 'device' AND match BETWEEN 10 AND 99) OR (kind <> 'device' AND match = 0))
);
INSERT INTO login_codes SELECT *, NULL FROM old_codes;
DROP TABLE old_codes;
CREATE UNIQUE INDEX login_codes_live ON login_codes (code) WHERE state IN ('waiting', 'asked', 'approved');

ALTER TABLE sessions RENAME TO old_sessions;
CREATE TABLE sessions (
    id          INTEGER PRIMARY KEY CHECK (id > 0),
    user_id     INTEGER NOT NULL REFERENCES users (id),
    salt        BYTEA   NOT NULL,
    generation  INTEGER NOT NULL,
    hash        BYTEA   NOT NULL,
    rotated_at  TEXT    NOT NULL, -- JSON list of milliseconds, newest first
    device_name TEXT    NOT NULL,
    client      TEXT    NOT NULL,
    address     TEXT    NOT NULL,
    kind        TEXT    NOT NULL CHECK (kind IN ('', 'device', 'bare', 'app')),
    created_at  BIGINT  NOT NULL,
    last_seen   BIGINT  NOT NULL,
    expires_at  BIGINT  NOT NULL,
    revoked_at  BIGINT,
    scope       TEXT    NOT NULL DEFAULT 'all',
    profile_id  INTEGER, -- NULL = the user themself
    child       BOOLEAN NOT NULL DEFAULT false,
    token_id    INTEGER, -- NULL = the same as id
    device_id   INTEGER, -- NULL unless the kind is 'app'
    device_hash BYTEA,
    password_id INTEGER
);
INSERT INTO sessions SELECT *, NULL, NULL, NULL FROM old_sessions;
DROP TABLE old_sessions;
CREATE INDEX sessions_place ON sessions (user_id, address);
CREATE INDEX sessions_revoked ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;
}
{postgres:
ALTER TABLE login_codes DROP CONSTRAINT login_codes_kind_check, DROP CONSTRAINT login_codes_check, DROP CONSTRAINT login_codes_check1,
    ADD CONSTRAINT login_codes_kind_check CHECK (kind IN ('device', 'bare', 'app')),
    ADD CONSTRAINT login_codes_secret CHECK ((kind = 'bare') = (device_hash IS NULL)),
    ADD CONSTRAINT login_codes_number CHECK ((kind = 'device' AND match BETWEEN 10 AND 99) OR (kind <> 'device' AND match = 0));
ALTER TABLE sessions DROP CONSTRAINT sessions_kind_check,
    ADD CONSTRAINT sessions_kind_check CHECK (kind IN ('', 'device', 'bare', 'app'));

ALTER TABLE login_codes ADD COLUMN profile_id INTEGER; -- NULL = the user themself
}

ALTER TABLE app_passwords ADD COLUMN profile_id INTEGER; -- NULL = the user themself

{postgres:
ALTER TABLE sessions ADD COLUMN device_id INTEGER; -- NULL unless the kind is 'app'
ALTER TABLE sessions ADD COLUMN device_hash BYTEA;
ALTER TABLE sessions ADD COLUMN password_id INTEGER;
}

CREATE UNIQUE INDEX sessions_app_token ON sessions (hash) WHERE kind = 'app';
CREATE UNIQUE INDEX sessions_device ON sessions (device_id) WHERE revoked_at IS NULL;

-- The files that the app of a login session may fetch without its token.
CREATE TABLE opened_files (
    session_id INTEGER NOT NULL,
    file_id    INTEGER NOT NULL,
    expires_at {time}  NOT NULL,
    PRIMARY KEY (session_id, file_id)
);
