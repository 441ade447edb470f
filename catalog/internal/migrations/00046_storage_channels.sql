-- The channels to which the library has moved (posts.Storage). bound_to keeps the first one.
CREATE TABLE later_channels (
    id      INTEGER PRIMARY KEY CHECK (id > 0), -- the highest is the current storage channel
    channel BIGINT  NOT NULL UNIQUE CHECK (channel <> 0)
);

-- Posts that the library no longer uses, but has not deleted. Attaching their channel does not make them files again.
CREATE TABLE left_posts (
    channel BIGINT  NOT NULL,
    message INTEGER NOT NULL,
    PRIMARY KEY (channel, message)
);

ALTER TABLE channel_deletes ADD COLUMN channel BIGINT NOT NULL DEFAULT 0; -- 0 = the first storage channel
