-- What a login or an app password may do. The defaults are the rights of those that exist.
ALTER TABLE login_codes ADD COLUMN scope TEXT NOT NULL DEFAULT 'all';
ALTER TABLE sessions ADD COLUMN scope TEXT NOT NULL DEFAULT 'all';
ALTER TABLE app_passwords ADD COLUMN scope TEXT NOT NULL DEFAULT 'playlists';
