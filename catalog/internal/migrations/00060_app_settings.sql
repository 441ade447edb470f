-- Settings that other projects' apps store for a person or a profile, as JSON. Within a kind, the row that was
-- changed last has the highest revision.
CREATE TABLE app_settings (
    user_id  INTEGER NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    kind     {key}   NOT NULL,
    name     {key}   NOT NULL,
    content  TEXT    NOT NULL,
    revision BIGINT  NOT NULL,
    PRIMARY KEY (user_id, kind, name)
);
