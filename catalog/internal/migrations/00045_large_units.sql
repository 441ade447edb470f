-- What lets a change in a large folder be grouped without the other files (store/works_regroup_large.go). Backups leave it out.

CREATE TABLE large_units (
    id      INTEGER PRIMARY KEY,           -- of the top folder; for a root folder, the negative id of its owner
    summary TEXT,                          -- JSON (works.Summary); NULL = its ties may be incomplete
    slow    BOOLEAN NOT NULL DEFAULT false -- true = its changes affect too many files for one transaction
);

-- The ties (works.Tie) that each file had when its unit was last grouped. The file may be gone since.
-- No index begins with unit_id, because PostgreSQL would use it for all queries while it takes the unit for small.
CREATE TABLE file_ties (
    tie     INTEGER NOT NULL,
    unit_id INTEGER NOT NULL,
    file_id INTEGER NOT NULL,
    PRIMARY KEY (tie, unit_id, file_id)
){sqlite:  WITHOUT ROWID};
CREATE INDEX file_ties_file ON file_ties (file_id);

-- The files that were added to the top folder of a large unit, were changed there, or have left it.
CREATE TABLE changed_files (
    unit_id INTEGER NOT NULL REFERENCES large_units (id) ON DELETE CASCADE,
    file_id INTEGER NOT NULL,
    PRIMARY KEY (unit_id, file_id)
);

{sqlite:
CREATE TRIGGER large_unit_added AFTER INSERT ON files BEGIN
    INSERT INTO changed_files SELECT id, NEW.id FROM large_units WHERE id = coalesce(NEW.folder_id, -NEW.user_id) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER large_unit_removed AFTER DELETE ON files
    WHEN OLD.deleted_at IS NULL BEGIN
    INSERT INTO changed_files SELECT id, OLD.id FROM large_units WHERE id = coalesce(OLD.folder_id, -OLD.user_id) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER large_unit_changed
    AFTER UPDATE OF user_id, folder_id, file_name, reads_as, attached, file_type, duration, tags, deleted_at, correction, nfo_numbers, work_id ON files
    WHEN (OLD.user_id, OLD.folder_id, OLD.file_name, OLD.reads_as, OLD.attached, OLD.file_type,
            OLD.duration, OLD.tags, OLD.deleted_at, OLD.correction, OLD.nfo_numbers)
        IS DISTINCT FROM (NEW.user_id, NEW.folder_id, NEW.file_name, NEW.reads_as, NEW.attached, NEW.file_type,
            NEW.duration, NEW.tags, NEW.deleted_at, NEW.correction, NEW.nfo_numbers)
        OR NEW.correction IS NOT NULL AND OLD.work_id IS DISTINCT FROM NEW.work_id BEGIN
    INSERT INTO changed_files SELECT id, OLD.id FROM large_units WHERE id = coalesce(OLD.folder_id, -OLD.user_id) ON CONFLICT DO NOTHING;
    INSERT INTO changed_files SELECT id, NEW.id FROM large_units WHERE id = coalesce(NEW.folder_id, -NEW.user_id) ON CONFLICT DO NOTHING;
END;
}
{postgres:
CREATE FUNCTION large_unit_added() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_files SELECT id, NEW.id FROM large_units WHERE id = coalesce(NEW.folder_id, -NEW.user_id) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER large_unit_added AFTER INSERT ON files FOR EACH ROW EXECUTE FUNCTION large_unit_added();
CREATE FUNCTION large_unit_removed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_files SELECT id, OLD.id FROM large_units WHERE id = coalesce(OLD.folder_id, -OLD.user_id) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER large_unit_removed AFTER DELETE ON files FOR EACH ROW
    WHEN (OLD.deleted_at IS NULL) EXECUTE FUNCTION large_unit_removed();
CREATE FUNCTION large_unit_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_files SELECT id, OLD.id FROM large_units WHERE id = coalesce(OLD.folder_id, -OLD.user_id) ON CONFLICT DO NOTHING;
    INSERT INTO changed_files SELECT id, NEW.id FROM large_units WHERE id = coalesce(NEW.folder_id, -NEW.user_id) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER large_unit_changed
    AFTER UPDATE OF user_id, folder_id, file_name, reads_as, attached, file_type, duration, tags, deleted_at, correction, nfo_numbers, work_id ON files FOR EACH ROW
    WHEN ((OLD.user_id, OLD.folder_id, OLD.file_name, OLD.reads_as, OLD.attached, OLD.file_type,
            OLD.duration, OLD.tags, OLD.deleted_at, OLD.correction, OLD.nfo_numbers)
        IS DISTINCT FROM (NEW.user_id, NEW.folder_id, NEW.file_name, NEW.reads_as, NEW.attached, NEW.file_type,
            NEW.duration, NEW.tags, NEW.deleted_at, NEW.correction, NEW.nfo_numbers)
        OR NEW.correction IS NOT NULL AND OLD.work_id IS DISTINCT FROM NEW.work_id) EXECUTE FUNCTION large_unit_changed();
}
