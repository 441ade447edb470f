-- The sound files of videos are companions too.
{no timeout}
DROP INDEX files_companion_roles;
CREATE INDEX files_companion_roles ON files (user_id, folder_id, file_type, role) WHERE role IN ('subtitle', 'artwork', 'nfo', 'sound') AND deleted_at IS NULL;
