-- Bots that the library once belonged to.
CREATE TABLE replaced_bots (bot BIGINT NOT NULL PRIMARY KEY);

CREATE TABLE backups (
    id         INTEGER PRIMARY KEY CHECK (id = 1),
    secret     BYTEA   NOT NULL, -- the random part of the recovery key
    list_post  INTEGER NOT NULL, -- id of the pinned post in the storage channel; 0 = none yet
    copy_posts TEXT    NOT NULL, -- JSON list of the ids of the posts with copies
    made_at    {time},           -- time of the newest copy; NULL = a copy is due
    rebuilt_to INTEGER NOT NULL  -- the last post that an unfinished rebuild has read; 0 = there is none
);
