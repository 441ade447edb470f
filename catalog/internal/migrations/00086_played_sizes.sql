-- The size of a played file tells whether it was only a clip of its film (progress/clips.go); 0 = unknown.

{no timeout}

ALTER TABLE plays ADD COLUMN size BIGINT NOT NULL DEFAULT 0;
UPDATE plays SET size = f.file_size FROM files f WHERE f.id = plays.origin_id;

-- The next grouping takes back the marks that clips have passed on.
UPDATE works SET regroup_due = true WHERE kind <> 'album' AND id IN (SELECT p.work_id FROM plays p JOIN files f ON f.work_id = p.work_id
    WHERE f.season = p.season AND f.episode_number = p.episode
    AND (p.duration > 0 AND p.duration < 0.6 * f.duration OR p.size > 0 AND p.size < f.file_size / 4));
