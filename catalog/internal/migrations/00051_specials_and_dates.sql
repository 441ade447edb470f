-- The place of a special between the episodes (details.Text). Its NFO file is read again for this.
ALTER TABLE work_episodes ADD COLUMN airs_before BIGINT NOT NULL DEFAULT 0;
UPDATE works SET details_due = details_due + 1 WHERE id IN (SELECT work_id FROM files WHERE role = 'special');

-- A clip without a date may belong to a Live Photo.
UPDATE ingest_tasks SET version = 0 WHERE job = 'clip_date' AND file_id IN (SELECT id FROM files WHERE role = 'clip' AND taken_at IS NULL);
