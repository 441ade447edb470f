-- +goose Up
-- Logins of other projects' apps (app_logins.go).
SET LOCAL statement_timeout = 0;

ALTER TABLE login_codes DROP CONSTRAINT login_codes_kind_check, DROP CONSTRAINT login_codes_check, DROP CONSTRAINT login_codes_check1,
    ADD CONSTRAINT login_codes_kind_check CHECK (kind IN ('device', 'bare', 'app')),
    ADD CONSTRAINT login_codes_secret CHECK ((kind = 'bare') = (device_hash IS NULL)),
    ADD CONSTRAINT login_codes_number CHECK ((kind = 'device' AND match BETWEEN 10 AND 99) OR (kind <> 'device' AND match = 0));
ALTER TABLE sessions DROP CONSTRAINT sessions_kind_check,
    ADD CONSTRAINT sessions_kind_check CHECK (kind IN ('', 'device', 'bare', 'app'));

ALTER TABLE login_codes ADD COLUMN profile_id INTEGER; -- NULL = the user themself
ALTER TABLE app_passwords ADD COLUMN profile_id INTEGER; -- NULL = the user themself

ALTER TABLE sessions ADD COLUMN device_id INTEGER; -- NULL unless the kind is 'app'
ALTER TABLE sessions ADD COLUMN device_hash BYTEA;
ALTER TABLE sessions ADD COLUMN password_id INTEGER;
CREATE UNIQUE INDEX sessions_app_token ON sessions (hash) WHERE kind = 'app';
CREATE UNIQUE INDEX sessions_device ON sessions (device_id) WHERE revoked_at IS NULL;

-- The files that the app of a login session may fetch without its token.
CREATE TABLE opened_files (
    session_id INTEGER NOT NULL,
    file_id    INTEGER NOT NULL,
    expires_at TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (session_id, file_id)
);
