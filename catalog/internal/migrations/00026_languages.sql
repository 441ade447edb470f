-- The languages that a person prefers for films: BCP 47 codes with spaces between them, the best one first.
CREATE TABLE languages (
    user_id       INTEGER PRIMARY KEY REFERENCES users (id),
    audio         TEXT NOT NULL,
    subtitles     TEXT NOT NULL,
    subtitle_mode TEXT NOT NULL -- forced, foreign or always
);
