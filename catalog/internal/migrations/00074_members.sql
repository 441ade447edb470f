-- true = this allowed person is the administrator while the settings name none.
ALTER TABLE join_requests ADD COLUMN chosen BOOLEAN NOT NULL DEFAULT false;
-- What the settings have meant for a person; logins/members.go describes the values.
ALTER TABLE users ADD COLUMN standing TEXT NOT NULL DEFAULT '';
UPDATE users SET standing = 'earlier' WHERE NOT is_profile;
