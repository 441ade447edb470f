{no timeout}

-- A file in the trash keeps others from taking over its path (store/paths.go).
CREATE INDEX files_trash_name ON files (user_id, coalesce(folder_id, 0), name_sort) WHERE deleted_at IS NOT NULL;
