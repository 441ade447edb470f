-- JSON list of the public names of the library's earlier recovery keys, oldest first.
ALTER TABLE backups ADD COLUMN former_keys TEXT NOT NULL DEFAULT '[]';
-- How many of these keys open nothing in the storage channel any more.
ALTER TABLE backups ADD COLUMN retired_keys INTEGER NOT NULL DEFAULT 0;
-- Id of the post that listed another library's backups when this library was new; 0 = none.
ALTER TABLE backups ADD COLUMN other_list INTEGER NOT NULL DEFAULT 0;
