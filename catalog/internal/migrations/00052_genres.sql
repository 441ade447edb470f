-- The genre tells a book from music, so the tags of songs are read again. A new version of the job would also download all photos.

UPDATE ingest_tasks SET version = 1 WHERE job = 'tags' AND version > 1 AND file_id IN (SELECT id FROM files WHERE file_type = 'audio');
