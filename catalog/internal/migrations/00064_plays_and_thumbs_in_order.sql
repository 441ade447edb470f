-- Next up reads only the plays after which something may follow, however many songs and films a person has played.

{no timeout}

-- The file has or had a number in its name (files.series).
ALTER TABLE plays ADD COLUMN numbered BOOLEAN NOT NULL DEFAULT false;
UPDATE plays SET numbered = true WHERE (SELECT f.series FROM files f WHERE f.id = plays.file_id) IS NOT NULL;
CREATE INDEX plays_in_series ON plays (user_id, updated_at, id) WHERE kind IN ('episode', 'special') OR part > 0 OR numbered;

{sqlite:
CREATE TRIGGER numbered_play_added AFTER INSERT ON plays WHEN (SELECT series FROM files WHERE id = NEW.file_id) IS NOT NULL BEGIN
    UPDATE plays SET numbered = true WHERE id = NEW.id;
END;
CREATE TRIGGER numbered_play_moved AFTER UPDATE OF file_id ON plays WHEN (SELECT series FROM files WHERE id = NEW.file_id) IS NOT NULL BEGIN
    UPDATE plays SET numbered = true WHERE id = NEW.id;
END;
CREATE TRIGGER numbered_file AFTER UPDATE OF series ON files WHEN OLD.series IS NULL AND NEW.series IS NOT NULL BEGIN
    UPDATE plays SET numbered = true WHERE file_id = NEW.id;
END;
}
{postgres:
CREATE FUNCTION numbered_play() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    NEW.numbered := NEW.numbered OR (SELECT series FROM files WHERE id = NEW.file_id) IS NOT NULL;
    RETURN NEW;
END $$;
CREATE TRIGGER numbered_play BEFORE INSERT OR UPDATE OF file_id ON plays FOR EACH ROW EXECUTE FUNCTION numbered_play();
CREATE FUNCTION numbered_file() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE plays SET numbered = true WHERE file_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER numbered_file AFTER UPDATE OF series ON files FOR EACH ROW WHEN (OLD.series IS NULL AND NEW.series IS NOT NULL)
    EXECUTE FUNCTION numbered_file();
}

-- The thumbnails of unopened files are fetched a page at a time, the newest first. No page must sort all that wait.
ALTER TABLE thumbs ADD COLUMN posted_at {time}; -- files.created_at; NULL = the file was not unopened when it got this row
UPDATE thumbs SET posted_at = f.created_at FROM files f WHERE f.id = thumbs.file_id AND f.unopened;
CREATE INDEX thumbs_of_unopened ON thumbs (posted_at) WHERE bytes IS NULL AND posted_at IS NOT NULL;
