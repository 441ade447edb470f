{no timeout}
-- The providers' ids in the NFO file of a film or a series, as JSON (details.NFOIDs); NULL = it is no such file, or was not read yet.
ALTER TABLE files ADD COLUMN nfo_ids TEXT;

-- The works whose NFO files may contradict each other, or the id in a name, get their details again. That needs no download.
UPDATE works SET details_due = details_due + 1 WHERE id IN (
    SELECT w.id FROM files f JOIN works w ON w.id = f.work_id
    WHERE f.role = 'nfo' AND f.label = '' AND f.deleted_at IS NULL AND (w.kind = 'film' OR w.kind = 'series' AND f.companion_of IS NULL)
    GROUP BY w.id, w.name_ids HAVING count(*) > 1 OR w.name_ids <> '{}');
