-- What the post of a file says about it (store/reads_as.go).

ALTER TABLE files ADD COLUMN reads_as TEXT NOT NULL DEFAULT ''; -- a file name; '' = file_name counts
ALTER TABLE files ADD COLUMN renamed BOOLEAN NOT NULL DEFAULT false; -- true = a person has chosen file_name, so reads_as stays empty

{sqlite:
CREATE TRIGGER regroup_read AFTER UPDATE OF reads_as ON files WHEN OLD.reads_as <> NEW.reads_as BEGIN
    INSERT INTO changed_folders (user_id, folder_id) VALUES (NEW.user_id, coalesce(NEW.folder_id, 0))
        ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false WHERE changed_folders.started;
END;
}
{postgres:
CREATE TRIGGER regroup_read AFTER UPDATE OF reads_as ON files FOR EACH ROW WHEN (OLD.reads_as <> NEW.reads_as) EXECUTE FUNCTION regroup_added();
}
