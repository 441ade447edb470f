-- Ages and entries of lists outlive their files (store/works_ages_former.go, entries/versions.go).

{no timeout}

-- The ages of deleted works and episodes.
CREATE TABLE former_ages (
    key     {key}    NOT NULL, -- of the owner and the name, as in work_keys
    year    INTEGER NOT NULL, -- 0 = unknown
    item    TEXT    NOT NULL, -- the episode; '' = the whole work
    min_age INTEGER NOT NULL,
    PRIMARY KEY (key, year, item)
);
-- The age with which the file of an attached post has left the library.
ALTER TABLE post_addresses ADD COLUMN former_age INTEGER;

-- The file came from a person's post. Unlike attached, this stays when the file gets posts of the bot.
ALTER TABLE files ADD COLUMN was_attached BOOLEAN NOT NULL DEFAULT false;
UPDATE files SET was_attached = true WHERE attached OR unopened;
-- min_age may have been meant for other bytes, so the file waits for ratings like one without an age.
ALTER TABLE files ADD COLUMN age_inherited BOOLEAN NOT NULL DEFAULT false;
-- An edited post has put new bytes into a child's folder. That folder shows them only after the owner has moved the file or set its age.
ALTER TABLE files ADD COLUMN unapproved BOOLEAN NOT NULL DEFAULT false;

-- The film or episode of the former work for which the entry of a deleted file waits.
ALTER TABLE list_entries ADD COLUMN former_item TEXT;
