-- See Source and Replace of teleplay.ResumableUpload.
ALTER TABLE uploads ADD COLUMN source TEXT NOT NULL DEFAULT '';
ALTER TABLE uploads ADD COLUMN replaces BOOLEAN NOT NULL DEFAULT false;
