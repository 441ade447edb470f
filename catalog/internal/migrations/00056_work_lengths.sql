-- Lists of works can be sorted by length, so a file's new length is a change of its work (works/list_index.go).
{sqlite:
CREATE TRIGGER work_length_changed AFTER UPDATE OF duration ON files WHEN OLD.work_id IS NOT NULL AND OLD.duration <> NEW.duration BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.work_id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number;
END;
}
{postgres:
CREATE TRIGGER work_length_changed AFTER UPDATE OF duration ON files FOR EACH ROW
    WHEN (OLD.work_id IS NOT NULL AND OLD.duration <> NEW.duration) EXECUTE FUNCTION work_file_moved();
}
