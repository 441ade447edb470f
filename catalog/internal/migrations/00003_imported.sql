-- These columns are NULL for imported files, because the old TelePlay did not store them. They are
-- filled in when the file is played for the first time.
ALTER TABLE files ALTER COLUMN source_chat DROP NOT NULL;
ALTER TABLE files ALTER COLUMN source_message DROP NOT NULL;
ALTER TABLE files ALTER COLUMN document_id DROP NOT NULL;
ALTER TABLE files ALTER COLUMN dc DROP NOT NULL;
ALTER TABLE files ALTER COLUMN message_date DROP NOT NULL;

-- Everything that was imported, even if it was deleted since, so that nothing is imported twice.
-- born is the creation time of a folder, because folders of several old libraries may have the same id.
CREATE TABLE imported (
    kind   TEXT    NOT NULL CHECK (kind IN ('folder', 'file', 'progress')),
    number BIGINT  NOT NULL, -- a folder's id in the old library; else the storage message
    born   BIGINT  NOT NULL, -- ms since 1970 of a folder: other libraries use its number too; else 0
    id     INTEGER NOT NULL, -- of the folder or file here
    PRIMARY KEY (kind, number, born)
);
