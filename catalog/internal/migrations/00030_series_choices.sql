-- The sound and the subtitles that a person has chosen last for an episode of a series.
CREATE TABLE series_choices (
    user_id INTEGER NOT NULL REFERENCES users (id),
    work_id INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    choice  TEXT    NOT NULL, -- JSON (playback.SeriesChoice)
    PRIMARY KEY (work_id, user_id)
);
