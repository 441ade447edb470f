{no timeout}
-- A locked login session opens nothing until a profile is chosen.
ALTER TABLE sessions ADD COLUMN locked BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE sessions ADD COLUMN auto_lock TEXT NOT NULL DEFAULT ''; -- 'on' or 'off'; '' = its app has never said
CREATE INDEX sessions_locks ON sessions (user_id) WHERE revoked_at IS NULL AND (locked OR auto_lock = 'on');

-- The newest request of a login session to leave a child's profile without a PIN.
ALTER TABLE sessions ADD COLUMN leave_number INTEGER NOT NULL DEFAULT 0;
ALTER TABLE sessions ADD COLUMN leave_to INTEGER; -- NULL = the user themself
ALTER TABLE sessions ADD COLUMN leave_state TEXT NOT NULL DEFAULT ''; -- '' = there is no request
ALTER TABLE sessions ADD COLUMN leave_expires_at {time};
