-- The pieces of split files that are joined as soon as all are there, and the files that were joined from pieces.
CREATE TABLE segment_sets (
    file_id INTEGER NOT NULL PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,
    whole   TEXT    NOT NULL, -- name of the file that was split
    pieces  TEXT              -- JSON list with the former details of each segment; NULL = the file is a piece
);
CREATE INDEX segment_sets_whole ON segment_sets (whole);
