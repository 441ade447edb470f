-- Films, series and albums. Go computes them from the files (store/works_regroup.go). A write only marks its folder
-- as changed; the triggers below do that.

{no timeout}

CREATE TABLE works (
    id          INTEGER PRIMARY KEY CHECK (id > 0),
    user_id     INTEGER NOT NULL REFERENCES users (id),
    kind        TEXT    NOT NULL CHECK (kind IN ('film', 'series', 'album')),
    -- What the names and tags of its files say (works.Name).
    name_key    {key}    NOT NULL,
    name        TEXT    NOT NULL,
    name_year   INTEGER NOT NULL, -- 0 = unknown
    name_ids    TEXT    NOT NULL, -- JSON (teleplay.ProviderIDs)
    is_release  BOOLEAN NOT NULL,
    artist      TEXT    NOT NULL,
    artist_sort BYTEA   NOT NULL,
    -- What lists show. Title and year are those of the name until has_details is true.
    title       TEXT    NOT NULL,
    title_sort  BYTEA   NOT NULL,
    year        INTEGER NOT NULL,
    min_age     INTEGER,          -- NULL = unknown
    added_at    {time}  NOT NULL, -- of its newest playable file
    has_details BOOLEAN NOT NULL DEFAULT false,
    details_due INTEGER NOT NULL DEFAULT 1, -- grows with each change of its name or files; 0 = the details are up to date
    matched     TEXT,             -- JSON: the ids that its details have, and the names for which they were found
    regroup_due BOOLEAN NOT NULL DEFAULT false -- one of its files was deleted, restored or given away
);
CREATE INDEX works_owner ON works (user_id, kind);
CREATE INDEX works_details_due ON works (added_at) WHERE details_due > 0;
CREATE INDEX works_regroup_due ON works (id) WHERE regroup_due;

-- The titles and provider ids by which a new file finds the works that it may belong to.
CREATE TABLE work_keys (
    key     {key}    NOT NULL,
    work_id INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    PRIMARY KEY (key, work_id)
);
CREATE INDEX work_keys_work ON work_keys (work_id);

-- The place of each file (works.Place). A file in the trash keeps its last one.
ALTER TABLE files ADD COLUMN work_id INTEGER REFERENCES works (id);
ALTER TABLE files ADD COLUMN role TEXT NOT NULL DEFAULT ''; -- '' = not grouped yet
ALTER TABLE files ADD COLUMN companion_of INTEGER; -- the video of a subtitle, a picture or an NFO; NULL = the whole work
ALTER TABLE files ADD COLUMN label TEXT NOT NULL DEFAULT '';
ALTER TABLE files ADD COLUMN season INTEGER NOT NULL DEFAULT 0;
ALTER TABLE files ADD COLUMN episode_number INTEGER NOT NULL DEFAULT 0;
ALTER TABLE files ADD COLUMN last_episode INTEGER NOT NULL DEFAULT 0;
ALTER TABLE files ADD COLUMN part INTEGER NOT NULL DEFAULT 0;
ALTER TABLE files ADD COLUMN work_order BIGINT NOT NULL DEFAULT 0;
ALTER TABLE files ADD COLUMN work_name TEXT; -- JSON (works.Name); NULL = no work, or a person has chosen it
ALTER TABLE files ADD COLUMN correction TEXT; -- JSON; NULL = the file is grouped automatically
ALTER TABLE files ADD COLUMN nfo_numbers TEXT; -- JSON (works.Numbers); NULL = it is no NFO file of an episode, or was not read yet
CREATE INDEX files_work ON files (work_id, work_order, id) WHERE work_id IS NOT NULL;
CREATE INDEX files_work_roles ON files (work_id, role, folder_id) WHERE work_id IS NOT NULL AND deleted_at IS NULL;
CREATE INDEX files_companions ON files (companion_of) WHERE companion_of IS NOT NULL;
CREATE INDEX files_companion_roles ON files (user_id, folder_id, file_type, role) WHERE role IN ('subtitle', 'artwork', 'nfo') AND deleted_at IS NULL;
CREATE INDEX folders_trash ON folders (user_id, deleted_at) WHERE deleted_at IS NOT NULL;
CREATE INDEX folders_sorted ON folders (user_id, coalesce(parent_id, 0), name_sort, id) WHERE deleted_at IS NULL;
CREATE INDEX files_photos ON files (user_id, coalesce(taken_at, created_at), id) WHERE role IN ('photo', 'clip') AND deleted_at IS NULL;

-- The folders (0 = root) whose files must be grouped again. Each change resets started.
CREATE TABLE changed_folders (
    user_id   INTEGER NOT NULL,
    folder_id INTEGER NOT NULL,
    started   BOOLEAN NOT NULL DEFAULT false,
    PRIMARY KEY (user_id, folder_id)
);
-- The version of the rules that have grouped the files (works.Version). With another one, all folders are marked.
ALTER TABLE stored_keys ADD COLUMN works_version INTEGER NOT NULL DEFAULT 0;

-- The latest change of each work of an owner, also of a deleted one (works/list_index.go). Numbers grow.
CREATE TABLE work_changes (
    user_id INTEGER NOT NULL,
    work_id INTEGER NOT NULL,
    number  BIGINT  NOT NULL,
    PRIMARY KEY (user_id, work_id)
);
CREATE INDEX work_changes_number ON work_changes (user_id, number);

{sqlite:
CREATE TRIGGER work_stored AFTER INSERT ON works BEGIN
    INSERT INTO work_changes SELECT NEW.user_id, NEW.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = NEW.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
CREATE TRIGGER work_updated AFTER UPDATE ON works BEGIN
    INSERT INTO work_changes SELECT NEW.user_id, NEW.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = NEW.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
CREATE TRIGGER work_gone AFTER DELETE ON works BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
CREATE TRIGGER work_given AFTER UPDATE OF user_id ON works BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
CREATE TRIGGER work_file_moved AFTER UPDATE OF folder_id, deleted_at, work_id ON files
    WHEN OLD.work_id IS NOT NULL AND (OLD.folder_id, OLD.deleted_at, OLD.work_id) IS DISTINCT FROM (NEW.folder_id, NEW.deleted_at, NEW.work_id) BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.work_id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
}
{postgres:
CREATE FUNCTION work_stored() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO work_changes SELECT NEW.user_id, NEW.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = NEW.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
    RETURN NULL;
END $$;
CREATE TRIGGER work_stored AFTER INSERT OR UPDATE ON works FOR EACH ROW EXECUTE FUNCTION work_stored();
CREATE FUNCTION work_gone() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
    RETURN NULL;
END $$;
CREATE TRIGGER work_gone AFTER DELETE OR UPDATE OF user_id ON works FOR EACH ROW EXECUTE FUNCTION work_gone();
CREATE FUNCTION work_file_moved() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.work_id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
    RETURN NULL;
END $$;
CREATE TRIGGER work_file_moved AFTER UPDATE OF folder_id, deleted_at, work_id ON files FOR EACH ROW
    WHEN (OLD.work_id IS NOT NULL AND (OLD.folder_id, OLD.deleted_at, OLD.work_id) IS DISTINCT FROM (NEW.folder_id, NEW.deleted_at, NEW.work_id)) EXECUTE FUNCTION work_file_moved();
}

-- rev grows with each change of a user's works.
CREATE TABLE work_revisions (
    user_id INTEGER PRIMARY KEY,
    rev     BIGINT  NOT NULL
);

{sqlite:
CREATE TRIGGER regroup_added AFTER INSERT ON files BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (NEW.user_id, coalesce(NEW.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
CREATE TRIGGER regroup_changed AFTER UPDATE OF user_id, folder_id, file_name, file_type, duration, tags, deleted_at, correction, nfo_numbers ON files
    WHEN (OLD.user_id, OLD.folder_id, OLD.file_name, OLD.file_type, OLD.duration, OLD.tags, OLD.deleted_at, OLD.correction, OLD.nfo_numbers)
        IS DISTINCT FROM (NEW.user_id, NEW.folder_id, NEW.file_name, NEW.file_type, NEW.duration, NEW.tags, NEW.deleted_at, NEW.correction, NEW.nfo_numbers) BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    INSERT INTO changed_folders (user_id, folder_id) VALUES (NEW.user_id, coalesce(NEW.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
CREATE TRIGGER regroup_removed AFTER DELETE ON files
    WHEN OLD.deleted_at IS NULL BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
CREATE TRIGGER regroup_work_changed AFTER UPDATE OF user_id, deleted_at ON files
    WHEN (OLD.user_id, OLD.deleted_at)
        IS DISTINCT FROM (NEW.user_id, NEW.deleted_at) BEGIN
    UPDATE works SET regroup_due = true WHERE id = OLD.work_id AND NOT regroup_due;
END;
CREATE TRIGGER regroup_work_removed AFTER DELETE ON files BEGIN
    UPDATE works SET regroup_due = true WHERE id = OLD.work_id AND NOT regroup_due;
END;
CREATE TRIGGER regroup_path AFTER UPDATE OF parent_id, name ON folders
    WHEN (OLD.parent_id, OLD.name)
        IS DISTINCT FROM (NEW.parent_id, NEW.name) BEGIN
    INSERT INTO changed_folders (user_id, folder_id) SELECT NEW.user_id, id FROM (WITH RECURSIVE below (id) AS (
            SELECT NEW.id UNION SELECT d.id FROM below b JOIN folders d ON d.user_id = NEW.user_id AND d.parent_id = b.id) SELECT id FROM below) subtree WHERE true
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
CREATE TRIGGER regroup_parent AFTER UPDATE OF parent_id, name, deleted_at ON folders
    WHEN (OLD.parent_id, OLD.name, OLD.deleted_at)
        IS DISTINCT FROM (NEW.parent_id, NEW.name, NEW.deleted_at) BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.parent_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
}
{postgres:
CREATE FUNCTION regroup_added() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (NEW.user_id, coalesce(NEW.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_added AFTER INSERT ON files FOR EACH ROW EXECUTE FUNCTION regroup_added();
CREATE FUNCTION regroup_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    INSERT INTO changed_folders (user_id, folder_id) VALUES (NEW.user_id, coalesce(NEW.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_changed AFTER UPDATE OF user_id, folder_id, file_name, file_type, duration, tags, deleted_at, correction, nfo_numbers ON files FOR EACH ROW
    WHEN ((OLD.user_id, OLD.folder_id, OLD.file_name, OLD.file_type, OLD.duration, OLD.tags, OLD.deleted_at, OLD.correction, OLD.nfo_numbers)
        IS DISTINCT FROM (NEW.user_id, NEW.folder_id, NEW.file_name, NEW.file_type, NEW.duration, NEW.tags, NEW.deleted_at, NEW.correction, NEW.nfo_numbers)) EXECUTE FUNCTION regroup_changed();
CREATE FUNCTION regroup_removed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_removed AFTER DELETE ON files FOR EACH ROW
    WHEN (OLD.deleted_at IS NULL) EXECUTE FUNCTION regroup_removed();
CREATE FUNCTION regroup_work_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE id = OLD.work_id AND NOT regroup_due;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_work_changed AFTER UPDATE OF user_id, deleted_at ON files FOR EACH ROW
    WHEN ((OLD.user_id, OLD.deleted_at)
        IS DISTINCT FROM (NEW.user_id, NEW.deleted_at)) EXECUTE FUNCTION regroup_work_changed();
CREATE FUNCTION regroup_work_removed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE id = OLD.work_id AND NOT regroup_due;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_work_removed AFTER DELETE ON files FOR EACH ROW EXECUTE FUNCTION regroup_work_removed();
CREATE FUNCTION regroup_path() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_folders (user_id, folder_id) SELECT NEW.user_id, id FROM (WITH RECURSIVE below (id) AS (
            SELECT NEW.id UNION SELECT d.id FROM below b JOIN folders d ON d.user_id = NEW.user_id AND d.parent_id = b.id) SELECT id FROM below) subtree WHERE true
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_path AFTER UPDATE OF parent_id, name ON folders FOR EACH ROW
    WHEN ((OLD.parent_id, OLD.name)
        IS DISTINCT FROM (NEW.parent_id, NEW.name)) EXECUTE FUNCTION regroup_path();
CREATE FUNCTION regroup_parent() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (OLD.user_id, coalesce(OLD.parent_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
    RETURN NULL;
END $$;
CREATE TRIGGER regroup_parent AFTER UPDATE OF parent_id, name, deleted_at ON folders FOR EACH ROW
    WHEN ((OLD.parent_id, OLD.name, OLD.deleted_at)
        IS DISTINCT FROM (NEW.parent_id, NEW.name, NEW.deleted_at)) EXECUTE FUNCTION regroup_parent();
}
