-- JSON that says why the file in a message was not stored; NULL = it was stored, or the message has none.
ALTER TABLE bot_inbox ADD COLUMN skipped TEXT;

-- The summaries that the bot has not finished. Each one replaces the replies to the files in a range of messages.
CREATE TABLE bot_summaries (
    chat          BIGINT  NOT NULL PRIMARY KEY,
    first_message INTEGER NOT NULL,
    last_message  INTEGER NOT NULL,
    shown_in      INTEGER NOT NULL DEFAULT 0,    -- id of the bot's message with the progress; 0 = not sent, -1 = unknown
    ended         BOOLEAN NOT NULL DEFAULT false -- true = it takes no more files
);
