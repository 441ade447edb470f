-- See teleplay.ResumableUpload. segments is JSON (a list of teleplay.UploadSegment). active_at is the time of the
-- last piece; NULL = there was none with the present main bot.
ALTER TABLE uploads ADD COLUMN metadata TEXT NOT NULL DEFAULT '';
ALTER TABLE uploads ADD COLUMN segment_size BIGINT NOT NULL DEFAULT 0;
ALTER TABLE uploads ADD COLUMN segments TEXT;
ALTER TABLE uploads ADD COLUMN active_at {time};
UPDATE uploads SET active_at = expires_at - {sqlite: 86400000}{postgres: INTERVAL '24 hours'} WHERE file_id IS NULL AND received > 0;

-- Documents of dropped uploads that may have a post, whose id would be above after_message.
CREATE TABLE abandoned_documents (
    document      BIGINT  PRIMARY KEY,
    after_message INTEGER NOT NULL,
    due_at        {time} NOT NULL
);
