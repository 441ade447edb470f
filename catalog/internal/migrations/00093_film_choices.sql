-- What a person has chosen while playing a file: a row for its tracks, and one for the delay of each subtitle. The choice also counts
-- for the other versions of the film, so it outlives its file. The newest row has the highest id.
CREATE TABLE film_choices (
    id      BIGINT  PRIMARY KEY,
    user_id INTEGER NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    file_id INTEGER REFERENCES files (id) ON DELETE SET NULL,
    work_id INTEGER REFERENCES works (id) ON DELETE SET NULL,
    item    TEXT    NOT NULL, -- entries.ItemOf; empty = the file has no versions
    former  {key},            -- the name of the work after it was deleted
    slot    TEXT    NOT NULL, -- names the subtitle of a delay; empty = the row has tracks
    length  DOUBLE PRECISION NOT NULL, -- of the file, in seconds; 0 = unknown
    choice  TEXT    NOT NULL  -- JSON (playback.SeriesChoice or playback.NamedDelay)
);
CREATE INDEX film_choices_user ON film_choices (user_id, id);
CREATE INDEX film_choices_file ON film_choices (file_id);
CREATE INDEX film_choices_work ON film_choices (work_id);
CREATE INDEX film_choices_former ON film_choices (former) WHERE former IS NOT NULL;
