-- The name of a deleted file tells whether a new file is a version of it, or the next episode.

{no timeout}

ALTER TABLE plays ADD COLUMN file_name TEXT NOT NULL DEFAULT '';
UPDATE plays SET file_name = f.file_name FROM files f WHERE f.id = plays.origin_id;

-- This finds the other copies of a book.
CREATE INDEX works_album_name ON works (substr(name, 1, 100)) WHERE kind = 'album';
