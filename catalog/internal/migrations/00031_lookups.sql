-- What people have decided about look-ups at TMDB and TVmaze (works/lookups.go).

ALTER TABLE works ADD COLUMN chosen_match TEXT NOT NULL DEFAULT 'automatic'; -- lookup.Match

-- It has at most one row. Without it, look-ups are off.
CREATE TABLE lookup_settings (
    id       INTEGER PRIMARY KEY CHECK (id = 1),
    enabled  BOOLEAN NOT NULL,
    tmdb_key TEXT    NOT NULL,
    language TEXT    NOT NULL,
    country  TEXT    NOT NULL,
    logo     TEXT    NOT NULL
);

-- The owners who allow look-ups of release names in all folders.
CREATE TABLE lookup_releases (
    user_id INTEGER PRIMARY KEY REFERENCES users (id)
);

-- A row counts only while the folder belongs to the user.
CREATE TABLE lookup_folders (
    user_id   INTEGER NOT NULL REFERENCES users (id),
    folder_id INTEGER NOT NULL REFERENCES folders (id) ON DELETE CASCADE,
    PRIMARY KEY (user_id, folder_id)
);
CREATE INDEX lookup_folders_folder ON lookup_folders (folder_id);

-- A move can change whether a work may be looked up, and a film's length can decide its match. The work gets
-- new details after it has been grouped again, so that its old name is not sent.
{sqlite:
CREATE TRIGGER lookup_file_moved AFTER UPDATE OF folder_id ON files
    WHEN OLD.folder_id IS DISTINCT FROM NEW.folder_id AND NEW.work_id IS NOT NULL BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due
        AND EXISTS (SELECT 1 FROM lookup_folders WHERE user_id = NEW.user_id);
END;
CREATE TRIGGER lookup_length_found AFTER UPDATE OF duration ON files
    WHEN OLD.duration IS DISTINCT FROM NEW.duration AND NEW.role IN ('version', 'part') BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due
        AND EXISTS (SELECT 1 FROM lookup_settings WHERE enabled);
END;
CREATE TRIGGER lookup_folder_moved AFTER UPDATE OF parent_id ON folders
    WHEN OLD.parent_id IS DISTINCT FROM NEW.parent_id BEGIN
    UPDATE works SET regroup_due = true WHERE NOT regroup_due AND id IN (WITH RECURSIVE below (id) AS (
            SELECT NEW.id WHERE EXISTS (SELECT 1 FROM lookup_folders WHERE user_id = NEW.user_id)
            UNION SELECT d.id FROM below b JOIN folders d ON d.user_id = NEW.user_id AND d.parent_id = b.id)
        SELECT f.work_id FROM below b JOIN files f ON f.user_id = NEW.user_id AND f.folder_id = b.id AND f.deleted_at IS NULL);
END;
}
{postgres:
CREATE FUNCTION lookup_file_moved() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due
        AND EXISTS (SELECT 1 FROM lookup_folders WHERE user_id = NEW.user_id);
    RETURN NULL;
END $$;
CREATE TRIGGER lookup_file_moved AFTER UPDATE OF folder_id ON files FOR EACH ROW
    WHEN (OLD.folder_id IS DISTINCT FROM NEW.folder_id AND NEW.work_id IS NOT NULL) EXECUTE FUNCTION lookup_file_moved();
CREATE FUNCTION lookup_length_found() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due
        AND EXISTS (SELECT 1 FROM lookup_settings WHERE enabled);
    RETURN NULL;
END $$;
CREATE TRIGGER lookup_length_found AFTER UPDATE OF duration ON files FOR EACH ROW
    WHEN (OLD.duration IS DISTINCT FROM NEW.duration AND NEW.role IN ('version', 'part')) EXECUTE FUNCTION lookup_length_found();
CREATE FUNCTION lookup_folder_moved() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE NOT regroup_due AND id IN (WITH RECURSIVE below (id) AS (
            SELECT NEW.id WHERE EXISTS (SELECT 1 FROM lookup_folders WHERE user_id = NEW.user_id)
            UNION SELECT d.id FROM below b JOIN folders d ON d.user_id = NEW.user_id AND d.parent_id = b.id)
        SELECT f.work_id FROM below b JOIN files f ON f.user_id = NEW.user_id AND f.folder_id = b.id AND f.deleted_at IS NULL);
    RETURN NULL;
END $$;
CREATE TRIGGER lookup_folder_moved AFTER UPDATE OF parent_id ON folders FOR EACH ROW
    WHEN (OLD.parent_id IS DISTINCT FROM NEW.parent_id) EXECUTE FUNCTION lookup_folder_moved();
}
