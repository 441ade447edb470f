-- No rating describes such a file, because a restore has undone the move, the new name or the correction that took its rating away.
ALTER TABLE files ADD COLUMN rating_withheld BOOLEAN NOT NULL DEFAULT false;
