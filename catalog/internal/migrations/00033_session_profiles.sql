-- The profile that a login session uses. An ended session may name a deleted profile.
ALTER TABLE sessions ADD COLUMN profile_id INTEGER; -- NULL = the user themself
ALTER TABLE sessions ADD COLUMN child BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE sessions ADD COLUMN token_id INTEGER; -- NULL = the same as id

-- The token IDs that login sessions had before they got another profile.
CREATE TABLE replaced_token_ids (
    id          INTEGER PRIMARY KEY,
    session_id  INTEGER NOT NULL,
    replaced_at {time} NOT NULL
);

ALTER TABLE users ADD COLUMN pin_hash TEXT NOT NULL DEFAULT ''; -- '' = no PIN
ALTER TABLE users ADD COLUMN pin_guesses INTEGER NOT NULL DEFAULT 0; -- since the last right one
ALTER TABLE users ADD COLUMN pin_guessed_at {time};
