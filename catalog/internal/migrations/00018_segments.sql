-- The posts of files that have several (teleplay.Segment). In the row of such a file, channel_message_id is that of
-- the first segment, file_size is the sum, and document_id is a hash of all documents.
CREATE TABLE segments (
    file_id            INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    number             INTEGER NOT NULL CHECK (number BETWEEN 1 AND 256),
    channel_message_id INTEGER NOT NULL UNIQUE CHECK (channel_message_id > 0),
    document_id        BIGINT  NOT NULL, -- 0 = unknown
    size               BIGINT  NOT NULL CHECK (size > 0),
    missing            BOOLEAN NOT NULL DEFAULT false,
    PRIMARY KEY (file_id, number)
);
CREATE INDEX segments_document ON segments (document_id);
-- Lists look for the segments of only these files.
ALTER TABLE files ADD COLUMN segmented BOOLEAN NOT NULL DEFAULT false;
