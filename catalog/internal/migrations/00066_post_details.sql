-- What the posts of attached channels say about their films.

CREATE TABLE post_details (
    file_id INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    details TEXT, -- works.PostDetails as JSON; NULL = the post says nothing any more
    min_age INTEGER
);

-- The stored posts up to this message id must be read again, because the rules have changed.
ALTER TABLE attached_channels ADD COLUMN outdated_posts INTEGER NOT NULL DEFAULT 0;
UPDATE attached_channels SET outdated_posts = (SELECT coalesce(max(message), 0) FROM attached_posts p WHERE p.channel = attached_channels.channel);
