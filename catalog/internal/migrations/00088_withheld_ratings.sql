-- No rating describes such a file, because a restore has undone the new name or the correction that took it from its film.
ALTER TABLE files ADD COLUMN rating_withheld BOOLEAN NOT NULL DEFAULT false;
