-- Stored counts, so that lists need not count files each time. Triggers update them on every change.

{no timeout}

-- The number of files in each folder (0 = root) and the time of the newest one, without the trash.
-- An empty folder has no row.
CREATE TABLE shelves (
    user_id   INTEGER NOT NULL,
    folder_id INTEGER NOT NULL,
    files     INTEGER NOT NULL,
    newest    {time}  NOT NULL,
    PRIMARY KEY (user_id, folder_id)
) {sqlite: WITHOUT ROWID}{postgres: WITH (fillfactor = 50)}; -- a row changes with each file, and its new version fits on the same page
INSERT INTO shelves SELECT user_id, coalesce(folder_id, 0), count(*), max(created_at) FROM files WHERE deleted_at IS NULL GROUP BY 1, 2;

{sqlite:
CREATE TRIGGER files_added AFTER INSERT ON files WHEN NEW.deleted_at IS NULL BEGIN
    INSERT INTO shelves VALUES (NEW.user_id, coalesce(NEW.folder_id, 0), 1, NEW.created_at)
        ON CONFLICT DO UPDATE SET files = files + 1, newest = max(newest, excluded.newest);
END;
CREATE TRIGGER files_removed AFTER DELETE ON files WHEN OLD.deleted_at IS NULL BEGIN
    DELETE FROM shelves WHERE user_id = OLD.user_id AND folder_id = coalesce(OLD.folder_id, 0) AND files = 1;
    UPDATE shelves SET files = files - 1, newest = (SELECT f.created_at FROM files f WHERE f.user_id = OLD.user_id
            AND coalesce(f.folder_id, 0) = coalesce(OLD.folder_id, 0) AND f.deleted_at IS NULL ORDER BY f.created_at DESC LIMIT 1)
        WHERE user_id = OLD.user_id AND folder_id = coalesce(OLD.folder_id, 0);
END;
-- When a file moves, the counts of its old and its new folder change. The trash has no count.
CREATE TRIGGER files_taken AFTER UPDATE OF folder_id, deleted_at ON files WHEN OLD.deleted_at IS NULL BEGIN
    DELETE FROM shelves WHERE user_id = OLD.user_id AND folder_id = coalesce(OLD.folder_id, 0) AND files = 1;
    UPDATE shelves SET files = files - 1, newest = (SELECT f.created_at FROM files f WHERE f.user_id = OLD.user_id
            AND coalesce(f.folder_id, 0) = coalesce(OLD.folder_id, 0) AND f.deleted_at IS NULL ORDER BY f.created_at DESC LIMIT 1)
        WHERE user_id = OLD.user_id AND folder_id = coalesce(OLD.folder_id, 0);
END;
CREATE TRIGGER files_put AFTER UPDATE OF folder_id, deleted_at ON files WHEN NEW.deleted_at IS NULL BEGIN
    INSERT INTO shelves VALUES (NEW.user_id, coalesce(NEW.folder_id, 0), 1, NEW.created_at)
        ON CONFLICT DO UPDATE SET files = files + 1, newest = max(newest, excluded.newest);
END;
}
{postgres:
-- The triggers run once for each statement, not for each row: changing one row of shelves n times in
-- a transaction takes n² steps. "put" holds the new versions of the changed rows, "taken" the old ones.
CREATE FUNCTION shelve() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO shelves AS s SELECT user_id, coalesce(folder_id, 0), count(*), max(created_at) FROM put WHERE deleted_at IS NULL GROUP BY 1, 2
            ON CONFLICT (user_id, folder_id) DO UPDATE SET files = s.files + excluded.files, newest = greatest(s.newest, excluded.newest);
    END IF;
    IF TG_OP <> 'INSERT' THEN
        UPDATE shelves s SET files = s.files - t.files, newest = coalesce((SELECT f.created_at FROM files f WHERE f.user_id = s.user_id
                AND coalesce(f.folder_id, 0) = s.folder_id AND f.deleted_at IS NULL ORDER BY f.created_at DESC LIMIT 1), 'epoch')
            FROM (SELECT user_id, coalesce(folder_id, 0) AS folder_id, count(*) AS files FROM taken WHERE deleted_at IS NULL GROUP BY 1, 2) t
            WHERE s.user_id = t.user_id AND s.folder_id = t.folder_id;
        DELETE FROM shelves s USING taken t WHERE s.user_id = t.user_id AND s.folder_id = coalesce(t.folder_id, 0) AND s.files = 0;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER files_added AFTER INSERT ON files REFERENCING NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION shelve();
CREATE TRIGGER files_moved AFTER UPDATE ON files REFERENCING OLD TABLE AS taken NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION shelve();
CREATE TRIGGER files_removed AFTER DELETE ON files REFERENCING OLD TABLE AS taken FOR EACH STATEMENT EXECUTE FUNCTION shelve();
}

-- How many ids were given out for each table, including those of deleted rows.
CREATE TABLE given_ids (
    kind  TEXT   NOT NULL PRIMARY KEY,
    given BIGINT NOT NULL
) {sqlite: WITHOUT ROWID};
INSERT INTO given_ids SELECT 'users', count(*) FROM users UNION ALL SELECT 'folders', count(*) FROM folders
    UNION ALL SELECT 'files', count(*) FROM files UNION ALL SELECT 'watch_progress', count(*) FROM watch_progress
    UNION ALL SELECT 'login_codes', count(*) FROM login_codes UNION ALL SELECT 'sessions', count(*) FROM sessions;

CREATE INDEX files_name ON files (user_id, coalesce(folder_id, 0), name_sort, id) WHERE deleted_at IS NULL;
CREATE INDEX files_kind ON files (user_id, file_type, created_at, id) WHERE deleted_at IS NULL;
CREATE INDEX watch_progress_newest ON watch_progress (user_id, updated_at, file_id);
