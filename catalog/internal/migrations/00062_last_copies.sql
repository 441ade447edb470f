-- When an attached channel got the refusal no_access, and whether it forbade saving when it could last be read.
ALTER TABLE attached_channels ADD COLUMN lost_at {time};
ALTER TABLE attached_channels ADD COLUMN forbids_saving BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE attached_channels ADD COLUMN loss_told BOOLEAN NOT NULL DEFAULT false; -- true = its person has got the alarm
UPDATE attached_channels SET lost_at = (SELECT created_at FROM users WHERE id = user_id) WHERE refusal = 'no_access';
UPDATE attached_channels SET forbids_saving = true WHERE refusal = 'protected';

-- Channels that have left last copies in the library. They count as lost unless they are attached again.
CREATE TABLE detached_channels (
    channel        BIGINT  NOT NULL PRIMARY KEY,
    detached_at    {time}  NOT NULL,
    forbids_saving BOOLEAN NOT NULL
);

-- The last copies that the leader has taken care of.
CREATE TABLE last_copies (
    file_id INTEGER NOT NULL PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    told    BOOLEAN NOT NULL -- true = its owner has got a notice; false = it was found in the cache when its channel was lost
);

-- Posts that may have no file. A row counts only while that is so.
CREATE TABLE unused_posts (
    number     INTEGER NOT NULL PRIMARY KEY,
    held_until {time} -- for kept chunks of which the catalog knows nothing; NULL = a file has given up the post
);
