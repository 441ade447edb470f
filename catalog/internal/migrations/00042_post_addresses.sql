{no timeout}

-- channel_message_id is now the number of a post, which can be negative (internal/posts).
{sqlite:
-- SQLite cannot drop a CHECK that has no name, and rebuilding files would delete the rows that refer to it. Its manual
-- allows this way for changes that leave the rows as they are. The statements below raise the schema's version, so
-- other connections read the schema again.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'CHECK (channel_message_id > 0)', 'CHECK (channel_message_id <> 0)')
    WHERE type = 'table' AND name IN ('files', 'segments');
PRAGMA writable_schema = RESET;
}{postgres:
ALTER TABLE files DROP CONSTRAINT files_channel_message_id_check, ADD CHECK (channel_message_id <> 0);
ALTER TABLE segments DROP CONSTRAINT segments_channel_message_id_check, ADD CHECK (channel_message_id <> 0);
}

-- Where the posts are whose number is not their id in the storage channel. No row is ever deleted, because caches and
-- tickets outlive a file.
CREATE TABLE post_addresses (
    number   INTEGER NOT NULL PRIMARY KEY CHECK (number <> 0),
    tag      INTEGER NOT NULL CHECK (tag BETWEEN 0 AND 65535),
    channel  BIGINT  NOT NULL CHECK (channel <> 0),
    message  INTEGER NOT NULL CHECK (message > 0),
    document BIGINT  NOT NULL,
    attached BOOLEAN NOT NULL,
    UNIQUE (channel, message, document)
);
-- Lists look for the address of only these files.
ALTER TABLE files ADD COLUMN addressed BOOLEAN NOT NULL DEFAULT false;
-- All posts of the file are attached. No file has both attached posts and others.
ALTER TABLE files ADD COLUMN attached BOOLEAN NOT NULL DEFAULT false;
-- Nobody has opened the attached file yet, so nothing reads its bytes unasked.
ALTER TABLE files ADD COLUMN unopened BOOLEAN NOT NULL DEFAULT false;
