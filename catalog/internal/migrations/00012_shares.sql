{no timeout}

-- A share lets a member see a folder and everything below it. member_id NULL = everybody.
CREATE TABLE shares (
    id        INTEGER PRIMARY KEY CHECK (id BETWEEN 1 AND 999999),
    user_id   INTEGER NOT NULL,
    folder_id INTEGER NOT NULL,
    member_id INTEGER REFERENCES users (id) CHECK (member_id <> user_id),
    can_add   BOOLEAN NOT NULL,
    FOREIGN KEY (user_id, folder_id) REFERENCES folders (user_id, id) ON DELETE CASCADE
);
CREATE UNIQUE INDEX shares_folder ON shares (folder_id, coalesce(member_id, 0));

-- The ids of shares whose tickets must be refused.
CREATE TABLE ended_shares (
    id         INTEGER PRIMARY KEY,
    revoked_at {time}  NOT NULL
);

-- Shared folders that members have taken off their own lists.
CREATE TABLE left_shares (
    folder_id  INTEGER NOT NULL REFERENCES folders (id) ON DELETE CASCADE,
    user_id    INTEGER NOT NULL REFERENCES users (id),
    deleted_at {time}  NOT NULL,
    PRIMARY KEY (folder_id, user_id)
);

CREATE TABLE favorites (
    user_id INTEGER NOT NULL REFERENCES users (id),
    file_id INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    PRIMARY KEY (user_id, file_id)
);
CREATE INDEX favorites_file ON favorites (file_id);

-- People can now have a playback position in a file of somebody else.
{sqlite:
ALTER TABLE watch_progress RENAME TO old_progress;
CREATE TABLE watch_progress (
    id         INTEGER PRIMARY KEY CHECK (id > 0),
    user_id    INTEGER NOT NULL REFERENCES users (id),
    file_id    INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    position   DOUBLE PRECISION NOT NULL CHECK (position >= 0),
    duration   DOUBLE PRECISION NOT NULL CHECK (duration >= 0),
    completed  BOOLEAN NOT NULL,
    client_at  BIGINT  NOT NULL,
    updated_at BIGINT  NOT NULL,
    UNIQUE (user_id, file_id)
);
INSERT INTO watch_progress SELECT id, user_id, file_id, position, duration, completed, client_at, updated_at FROM old_progress;
DROP TABLE old_progress;
CREATE INDEX watch_progress_newest ON watch_progress (user_id, updated_at, file_id);
}
{postgres:
ALTER TABLE watch_progress DROP CONSTRAINT watch_progress_user_id_file_id_fkey,
    ADD FOREIGN KEY (user_id) REFERENCES users (id),
    ADD FOREIGN KEY (file_id) REFERENCES files (id) ON DELETE CASCADE;
}
CREATE INDEX watch_progress_file ON watch_progress (file_id);

{postgres:
-- Files and folders get another owner in several statements (store/change_owner.go).
ALTER TABLE files ALTER CONSTRAINT files_user_id_folder_id_fkey DEFERRABLE;
ALTER TABLE folders ALTER CONSTRAINT folders_user_id_parent_id_fkey DEFERRABLE;
}

-- Go computes these columns from the names (store/stored_keys.go). is_episode says that the name has a series
-- and an episode number. The other three match subtitle files with their videos (store/subtitles.go).
ALTER TABLE files ADD COLUMN is_episode BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE files ADD COLUMN film_key {key};
ALTER TABLE files ADD COLUMN subtitle_key {key};
ALTER TABLE files ADD COLUMN subtitle_base {key};
CREATE INDEX files_episodes ON files (user_id, coalesce(folder_id, 0), series, episode) WHERE is_episode AND deleted_at IS NULL;
CREATE INDEX files_films ON files (user_id, coalesce(folder_id, 0), film_key) WHERE film_key IS NOT NULL AND deleted_at IS NULL;
CREATE INDEX files_subtitles ON files (user_id, coalesce(folder_id, 0), subtitle_key) WHERE subtitle_key IS NOT NULL AND deleted_at IS NULL;

-- The bot now makes thumbnails of photos for which Telegram has none.
INSERT INTO thumbs (file_id, kind) SELECT id, 'thumbnail' FROM files WHERE file_type = 'image' AND message_date IS NOT NULL ON CONFLICT DO NOTHING;
