-- Jellyfin's apps have marked a favourite series or album on its first episode or song. For the users of these apps, the
-- work becomes a favourite itself. The file stays one, because its mark may have been meant for the file.

{no timeout}

INSERT INTO list_entries (user_id, list_id, position, work_id, anchor_id)
SELECT v.user_id, 2, ends.position + row_number() OVER (PARTITION BY v.user_id ORDER BY min(v.position)), f.work_id, min(f.id)
FROM favorites v JOIN files f ON f.id = v.file_id
JOIN (SELECT user_id, max(position) AS position
    FROM (SELECT user_id, position FROM favorites UNION ALL SELECT user_id, position FROM list_entries WHERE list_id = 2) marks
    GROUP BY user_id) ends ON ends.user_id = v.user_id
WHERE v.user_id IN (SELECT coalesce(profile_id, user_id) FROM sessions WHERE kind = 'app')
    AND f.work_id IS NOT NULL AND f.role IN ('episode', 'song') AND f.deleted_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM files o WHERE o.work_id = f.work_id AND o.role = f.role AND o.deleted_at IS NULL AND o.work_order <= f.work_order
        AND (o.work_order < f.work_order OR f.role = 'song' AND (o.name_sort, o.id) < (f.name_sort, f.id)))
    AND NOT EXISTS (SELECT 1 FROM list_entries e WHERE e.user_id = v.user_id AND e.list_id = 2 AND e.work_id = f.work_id)
GROUP BY v.user_id, ends.position, f.work_id;
