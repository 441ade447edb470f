-- The machines that the library has met, and their houses. inventory.Note describes the columns.
CREATE TABLE noted_machines (
    node     TEXT    NOT NULL PRIMARY KEY,
    name     TEXT    NOT NULL,
    site     TEXT    NOT NULL,
    address  TEXT    NOT NULL,
    cache    TEXT    NOT NULL,
    reported BOOLEAN NOT NULL
);

-- The kept chunks of each machine. A row names a post and no file, because the chunks outlive the changes of their file.
CREATE TABLE noted_posts (
    node   TEXT    NOT NULL,
    number INTEGER NOT NULL,
    tag    INTEGER NOT NULL,
    chunks {blob}  NOT NULL, -- see inventory.Post
    PRIMARY KEY (node, number, tag)
);

-- A house that a keep names may have anything, until one of its machines is known.
INSERT INTO noted_machines SELECT 'house-' || min(id), 'The machines of ' || site, site, '', '', false FROM keeps WHERE site <> '' GROUP BY site;
