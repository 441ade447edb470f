-- The last 10,000 changes of each user's files and folders, numbered without gaps. What the leader keeps in memory follows
-- them (store/changes.go). A row that changes its owner, folder or work is noted with the old and the new values.

{no timeout}

CREATE TABLE library_changes (
    user_id   INTEGER NOT NULL,
    number    BIGINT  NOT NULL,
    folder_id INTEGER, -- NULL = the root folder
    file_id   INTEGER, -- NULL = the folder itself has changed
    work_id   INTEGER,
    PRIMARY KEY (user_id, number)
) {sqlite: WITHOUT ROWID};

{sqlite:
CREATE TRIGGER change_noted AFTER INSERT ON library_changes BEGIN
    DELETE FROM library_changes WHERE user_id = NEW.user_id AND number = NEW.number - 10000;
END;
CREATE TRIGGER note_file_added AFTER INSERT ON files BEGIN
    INSERT INTO library_changes VALUES (NEW.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = NEW.user_id), 0) + 1,
        NEW.folder_id, NEW.id, NEW.work_id);
END;
CREATE TRIGGER note_file_changed AFTER UPDATE ON files BEGIN
    INSERT INTO library_changes VALUES (NEW.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = NEW.user_id), 0) + 1,
        NEW.folder_id, NEW.id, NEW.work_id);
END;
CREATE TRIGGER note_file_left AFTER UPDATE OF user_id, folder_id, work_id ON files
    WHEN (OLD.user_id, OLD.folder_id, OLD.work_id) IS DISTINCT FROM (NEW.user_id, NEW.folder_id, NEW.work_id) BEGIN
    INSERT INTO library_changes VALUES (OLD.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = OLD.user_id), 0) + 1,
        OLD.folder_id, OLD.id, OLD.work_id);
END;
CREATE TRIGGER note_file_removed AFTER DELETE ON files BEGIN
    INSERT INTO library_changes VALUES (OLD.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = OLD.user_id), 0) + 1,
        OLD.folder_id, OLD.id, OLD.work_id);
END;
CREATE TRIGGER note_folder_added AFTER INSERT ON folders BEGIN
    INSERT INTO library_changes VALUES (NEW.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = NEW.user_id), 0) + 1,
        NEW.id, NULL, NULL);
END;
CREATE TRIGGER note_folder_changed AFTER UPDATE ON folders BEGIN
    INSERT INTO library_changes VALUES (NEW.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = NEW.user_id), 0) + 1,
        NEW.id, NULL, NULL);
END;
CREATE TRIGGER note_folder_left AFTER UPDATE OF user_id ON folders BEGIN
    INSERT INTO library_changes VALUES (OLD.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = OLD.user_id), 0) + 1,
        OLD.id, NULL, NULL);
END;
CREATE TRIGGER note_folder_removed AFTER DELETE ON folders BEGIN
    INSERT INTO library_changes VALUES (OLD.user_id, coalesce((SELECT max(number) FROM library_changes WHERE user_id = OLD.user_id), 0) + 1,
        OLD.id, NULL, NULL);
END;
}
{postgres:
-- A plan from the time of an empty table must not read the whole table later.
CREATE FUNCTION note_changes(changes library_changes[]) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off SET enable_sort = off AS $$
DECLARE
    person INTEGER;
    newest BIGINT;
    added  BIGINT;
BEGIN
    FOR person IN SELECT DISTINCT user_id FROM unnest(changes) LOOP
        newest := coalesce((SELECT number FROM library_changes WHERE user_id = person ORDER BY number DESC LIMIT 1), 0);
        INSERT INTO library_changes SELECT person, newest + row_number() OVER (), folder_id, file_id, work_id
            FROM (SELECT DISTINCT folder_id, file_id, work_id FROM unnest(changes) WHERE user_id = person) c;
        GET DIAGNOSTICS added = ROW_COUNT;
        DELETE FROM library_changes WHERE user_id = person AND number > newest - 10000 AND number <= newest + added - 10000;
    END LOOP;
END $$;
CREATE FUNCTION note_files() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changes library_changes[];
BEGIN
    IF TG_OP <> 'DELETE' THEN
        changes := ARRAY(SELECT (user_id, 0, folder_id, id, work_id)::library_changes FROM put);
    END IF;
    IF TG_OP <> 'INSERT' THEN
        changes := changes || ARRAY(SELECT (user_id, 0, folder_id, id, work_id)::library_changes FROM taken);
    END IF;
    PERFORM note_changes(changes);
    RETURN NULL;
END $$;
CREATE TRIGGER note_file_added AFTER INSERT ON files REFERENCING NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION note_files();
CREATE TRIGGER note_file_changed AFTER UPDATE ON files REFERENCING OLD TABLE AS taken NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION note_files();
CREATE TRIGGER note_file_removed AFTER DELETE ON files REFERENCING OLD TABLE AS taken FOR EACH STATEMENT EXECUTE FUNCTION note_files();
CREATE FUNCTION note_folders() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changes library_changes[];
BEGIN
    IF TG_OP <> 'DELETE' THEN
        changes := ARRAY(SELECT (user_id, 0, id, NULL, NULL)::library_changes FROM put);
    END IF;
    IF TG_OP <> 'INSERT' THEN
        changes := changes || ARRAY(SELECT (user_id, 0, id, NULL, NULL)::library_changes FROM taken);
    END IF;
    PERFORM note_changes(changes);
    RETURN NULL;
END $$;
CREATE TRIGGER note_folder_added AFTER INSERT ON folders REFERENCING NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION note_folders();
CREATE TRIGGER note_folder_changed AFTER UPDATE ON folders REFERENCING OLD TABLE AS taken NEW TABLE AS put FOR EACH STATEMENT EXECUTE FUNCTION note_folders();
CREATE TRIGGER note_folder_removed AFTER DELETE ON folders REFERENCING OLD TABLE AS taken FOR EACH STATEMENT EXECUTE FUNCTION note_folders();
}

-- The page of a folder shows its episodes as series.
CREATE INDEX files_folder_episodes ON files (user_id, coalesce(folder_id, 0)) WHERE role IN ('episode', 'special') AND deleted_at IS NULL;
