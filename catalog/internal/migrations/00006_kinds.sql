-- The number and the size of each user's files of each kind, and indexes to sort them.

{no timeout}

CREATE TABLE kinds (
    user_id   INTEGER NOT NULL,
    file_type TEXT    NOT NULL,
    trashed   BOOLEAN NOT NULL,
    files     INTEGER NOT NULL,
    size      BIGINT  NOT NULL, -- bytes
    PRIMARY KEY (user_id, file_type, trashed)
) {sqlite: WITHOUT ROWID}{postgres: WITH (fillfactor = 50)}; -- as for the table shelves
INSERT INTO kinds SELECT user_id, file_type, deleted_at IS NOT NULL, count(*), sum(file_size) FROM files GROUP BY 1, 2, 3;

{sqlite:
CREATE TRIGGER kinds_added AFTER INSERT ON files BEGIN
    INSERT INTO kinds VALUES (NEW.user_id, NEW.file_type, NEW.deleted_at IS NOT NULL, 1, NEW.file_size)
        ON CONFLICT DO UPDATE SET files = files + 1, size = size + excluded.size;
END;
CREATE TRIGGER kinds_removed AFTER DELETE ON files BEGIN
    UPDATE kinds SET files = files - 1, size = size - OLD.file_size
        WHERE user_id = OLD.user_id AND file_type = OLD.file_type AND trashed = (OLD.deleted_at IS NOT NULL);
END;
CREATE TRIGGER kinds_changed AFTER UPDATE OF deleted_at, file_type, file_size ON files BEGIN
    UPDATE kinds SET files = files - 1, size = size - OLD.file_size
        WHERE user_id = OLD.user_id AND file_type = OLD.file_type AND trashed = (OLD.deleted_at IS NOT NULL);
    INSERT INTO kinds VALUES (NEW.user_id, NEW.file_type, NEW.deleted_at IS NOT NULL, 1, NEW.file_size)
        ON CONFLICT DO UPDATE SET files = files + 1, size = size + excluded.size;
END;
}
{postgres:
-- The rows of folders that have become empty are deleted first, to avoid the search for their newest
-- file.
CREATE OR REPLACE FUNCTION shelve() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO shelves AS s SELECT user_id, coalesce(folder_id, 0), count(*), max(created_at) FROM put WHERE deleted_at IS NULL GROUP BY 1, 2
            ON CONFLICT (user_id, folder_id) DO UPDATE SET files = s.files + excluded.files, newest = greatest(s.newest, excluded.newest);
        INSERT INTO kinds AS k SELECT user_id, file_type, deleted_at IS NOT NULL, count(*), sum(file_size) FROM put GROUP BY 1, 2, 3
            ON CONFLICT (user_id, file_type, trashed) DO UPDATE SET files = k.files + excluded.files, size = k.size + excluded.size;
    END IF;
    IF TG_OP <> 'INSERT' THEN
        DELETE FROM shelves s USING (SELECT user_id, coalesce(folder_id, 0) AS folder_id, count(*) AS files FROM taken WHERE deleted_at IS NULL GROUP BY 1, 2) t
            WHERE s.user_id = t.user_id AND s.folder_id = t.folder_id AND s.files = t.files;
        UPDATE shelves s SET files = s.files - t.files, newest = (SELECT f.created_at FROM files f WHERE f.user_id = s.user_id
                AND coalesce(f.folder_id, 0) = s.folder_id AND f.deleted_at IS NULL ORDER BY f.created_at DESC LIMIT 1)
            FROM (SELECT user_id, coalesce(folder_id, 0) AS folder_id, count(*) AS files FROM taken WHERE deleted_at IS NULL GROUP BY 1, 2) t
            WHERE s.user_id = t.user_id AND s.folder_id = t.folder_id;
        UPDATE kinds k SET files = k.files - t.files, size = k.size - t.size
            FROM (SELECT user_id, file_type, deleted_at IS NOT NULL AS trashed, count(*) AS files, sum(file_size) AS size FROM taken GROUP BY 1, 2, 3) t
            WHERE k.user_id = t.user_id AND k.file_type = t.file_type AND k.trashed = t.trashed;
    END IF;
    RETURN NULL;
END $$;
}

-- Files of one kind from all folders, in each sort order.
CREATE INDEX files_kind_name ON files (user_id, file_type, name_sort, id) WHERE deleted_at IS NULL;
CREATE INDEX files_kind_size ON files (user_id, file_type, file_size, id) WHERE deleted_at IS NULL;
CREATE INDEX files_kind_duration ON files (user_id, file_type, duration, id) WHERE deleted_at IS NULL;
