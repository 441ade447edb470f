-- What was in a user's trash when a backup was restored does not expire, because the user may have
-- taken it out after the backup. These are the files and folders up to deleted_until.
CREATE TABLE restored_trash (
    user_id       INTEGER PRIMARY KEY REFERENCES users (id),
    deleted_until {time}  NOT NULL,
    notified      BOOLEAN NOT NULL
);

-- Messages whose files the bot tries again later (teleplay.PostponedFile).
CREATE TABLE postponed_files (
    source_chat    BIGINT  NOT NULL,
    source_message INTEGER NOT NULL,
    message        TEXT    NOT NULL, -- JSON (teleplay.Update)
    after_post     INTEGER NOT NULL,
    created_at     {time}  NOT NULL,
    due_at         {time}  NOT NULL,
    PRIMARY KEY (source_chat, source_message)
);

-- When the library was last restored or rebuilt.
ALTER TABLE backups ADD COLUMN restored_at {time};
-- How many changes that a restore must not undo were made so far, and how many of them are in a backup.
ALTER TABLE backups ADD COLUMN urgent_changes BIGINT NOT NULL DEFAULT 0;
ALTER TABLE backups ADD COLUMN saved_changes BIGINT NOT NULL DEFAULT 0;
-- The hash of the settings with which the last leader has started.
ALTER TABLE backups ADD COLUMN settings_hash TEXT NOT NULL DEFAULT '';
