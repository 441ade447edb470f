-- Lists of works and files. Each person and profile has Watch later (1) and the favourites (2), which need no row in playlists.

{no timeout}

CREATE TABLE playlists (
    id      INTEGER PRIMARY KEY CHECK (id > 2),
    user_id INTEGER NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    name    TEXT    NOT NULL
);
CREATE INDEX playlists_user ON playlists (user_id);

-- An entry is a file or a work. Package entries explains how it follows its work.
CREATE TABLE list_entries (
    user_id      INTEGER NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    list_id      INTEGER NOT NULL,
    position     INTEGER NOT NULL, -- different for each entry of a list
    file_id      INTEGER REFERENCES files (id) ON DELETE CASCADE,
    work_id      INTEGER REFERENCES works (id) ON DELETE SET NULL,
    anchor_id    INTEGER REFERENCES files (id) ON DELETE SET NULL, -- a playable file of the work
    -- The work, after it was merged or deleted.
    former_owner INTEGER,
    former_key   {key},
    former_year  INTEGER
);
CREATE INDEX list_entries_order ON list_entries (user_id, list_id, position);
CREATE INDEX list_entries_file ON list_entries (file_id);
CREATE INDEX list_entries_work ON list_entries (work_id);
CREATE INDEX list_entries_anchor ON list_entries (anchor_id);
CREATE INDEX list_entries_former ON list_entries (former_owner, substr(former_key, 1, 100)) WHERE former_owner IS NOT NULL;

-- The favourite files stay in their table, which each read of a file asks. They share their positions with list 2.
ALTER TABLE favorites ADD COLUMN position INTEGER NOT NULL DEFAULT 0;
UPDATE favorites SET position = o.position
    FROM (SELECT v.user_id, v.file_id, row_number() OVER (PARTITION BY v.user_id ORDER BY f.created_at, f.id) AS position
        FROM favorites v JOIN files f ON f.id = v.file_id) o
    WHERE o.user_id = favorites.user_id AND o.file_id = favorites.file_id;

-- A person can keep a list of one of their profiles. The column series then has the name that the list had.
ALTER TABLE keeps ADD COLUMN list_user INTEGER REFERENCES users (id) ON DELETE CASCADE;
ALTER TABLE keeps ADD COLUMN list_id INTEGER NOT NULL DEFAULT 0;

{sqlite:
ALTER TABLE events RENAME TO old_events;
CREATE TABLE events (
    user_id   INTEGER NOT NULL REFERENCES users (id),
    rev       BIGINT  NOT NULL,
    kind      TEXT    NOT NULL CHECK (kind IN ('file', 'folder', 'progress', 'session', 'list')),
    action    TEXT    NOT NULL CHECK (action IN ('added', 'changed', 'removed', 'ended')),
    object_id INTEGER NOT NULL,
    PRIMARY KEY (user_id, rev)
);
INSERT INTO events SELECT * FROM old_events;
DROP TABLE old_events;
}
{postgres:
ALTER TABLE events DROP CONSTRAINT events_kind_check;
ALTER TABLE events ADD CONSTRAINT events_kind_check CHECK (kind IN ('file', 'folder', 'progress', 'session', 'list'));
}
