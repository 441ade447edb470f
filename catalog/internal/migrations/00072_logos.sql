-- The works that may have a logo get their pictures again.
UPDATE works SET details_due = details_due + 1 WHERE id IN (SELECT work_id FROM files WHERE role = 'artwork' AND lower(file_name) LIKE '%logo%.png');
