-- What lists show of a film's tracks, as JSON; NULL = unknown. All its facts are the result of its task 'contents'.
ALTER TABLE files ADD COLUMN summary TEXT;
-- Version 3 of that job finds more only in films. Other files would delay them.
UPDATE ingest_tasks SET version = 3 WHERE job = 'contents' AND version = 1 AND file_id IN (SELECT id FROM files WHERE file_type <> 'video');
