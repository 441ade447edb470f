-- The file has once lost its age_basis. So an empty one does not just mean that its rating is still unread.
ALTER TABLE files ADD COLUMN was_described BOOLEAN NOT NULL DEFAULT false;
-- No rating describes such a file, because a restore has undone the move, the new name or the correction that took its rating away.
ALTER TABLE files ADD COLUMN rating_withheld BOOLEAN NOT NULL DEFAULT false;
