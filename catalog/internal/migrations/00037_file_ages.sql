-- The minimum age of each file (store/works_ages.go).

{no timeout}

ALTER TABLE files ADD COLUMN min_age INTEGER; -- NULL = unknown
-- What has described this very file, so that a child may see it outside the child's folders; '' = nothing.
ALTER TABLE files ADD COLUMN age_basis TEXT NOT NULL DEFAULT '' CHECK (age_basis IN ('', 'rating', 'person'));
ALTER TABLE files ADD COLUMN nfo_read BOOLEAN NOT NULL DEFAULT false; -- true = all ratings of this NFO file count

UPDATE files AS f SET min_age = w.min_age, age_basis = CASE WHEN w.age_chosen THEN 'person' ELSE '' END
    FROM works w WHERE w.id = f.work_id AND w.min_age IS NOT NULL;
-- The rating of a work with one name and one sender counts as before, until its details are computed again.
UPDATE files SET age_basis = 'rating' WHERE age_basis = '' AND work_id IN (SELECT work_id FROM files WHERE min_age IS NOT NULL
    GROUP BY work_id HAVING count(DISTINCT work_name) <= 1 AND count(DISTINCT source_chat) <= 1);
UPDATE files AS f SET nfo_read = true FROM work_details d
    WHERE f.role = 'nfo' AND d.work_id = f.work_id AND d.memo LIKE '%"' || CAST(f.id AS TEXT) || '":%';
UPDATE works SET details_due = details_due + 1 WHERE min_age IS NOT NULL OR id IN (SELECT work_id FROM files WHERE role = 'nfo');

CREATE INDEX files_unread_nfos ON files (work_id) WHERE role = 'nfo' AND label <> 'other' AND NOT nfo_read AND deleted_at IS NULL;
