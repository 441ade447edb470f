-- What people have chosen for a work follows its files, and waits by name (store/works_choices_follow.go). The columns
-- chosen_plot, chosen_poster and chosen_match of works have the choices that count.

{no timeout}

CREATE TABLE work_choices (
    id            INTEGER PRIMARY KEY, -- higher for a newer choice
    user_id       INTEGER NOT NULL REFERENCES users (id), -- the owner of the work
    work_id       INTEGER REFERENCES works (id) ON DELETE SET NULL, -- NULL = it waits
    is_guest      BOOLEAN NOT NULL DEFAULT false, -- its files were merged into a work with another name
    first_kind    TEXT    NOT NULL, -- of the work for which it was made; a match fits no other kind
    -- The name that it belongs to.
    kind          TEXT    NOT NULL,
    name_key      {key}   NOT NULL,
    name_year     INTEGER NOT NULL,
    -- One of these is set. A keep that waits has no file, and the season -1.
    keep_id       INTEGER REFERENCES keeps (id) ON DELETE CASCADE,
    chosen_match  TEXT,
    chosen_plot   TEXT,
    chosen_poster {blob}
);
CREATE INDEX work_choices_work ON work_choices (work_id);
CREATE INDEX work_choices_keep ON work_choices (keep_id);
CREATE INDEX work_choices_name ON work_choices (user_id, substr(name_key, 1, 100));

CREATE TABLE work_choice_files (
    choice_id INTEGER NOT NULL REFERENCES work_choices (id) ON DELETE CASCADE,
    file_id   INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    is_first  BOOLEAN NOT NULL, -- the work had it when the choice was made
    has_left  BOOLEAN NOT NULL DEFAULT false, -- the choice has stayed with other files
    PRIMARY KEY (choice_id, file_id)
);
CREATE INDEX work_choice_files_file ON work_choice_files (file_id);

INSERT INTO work_choices (id, user_id, work_id, first_kind, kind, name_key, name_year, keep_id, chosen_match, chosen_plot, chosen_poster)
    SELECT row_number() OVER (ORDER BY w.id, c.what, c.keep_id), w.user_id, w.id, w.kind, w.kind, w.name_key, w.name_year, nullif(c.keep_id, 0),
        CASE WHEN c.what = 1 THEN w.chosen_match END, CASE WHEN c.what = 2 THEN w.chosen_plot END, CASE WHEN c.what = 3 THEN w.chosen_poster END
    FROM (SELECT id AS work_id, 1 AS what, 0 AS keep_id FROM works WHERE chosen_match <> 'automatic'
        UNION ALL SELECT id, 2, 0 FROM works WHERE chosen_plot IS NOT NULL
        UNION ALL SELECT id, 3, 0 FROM works WHERE chosen_poster IS NOT NULL
        UNION ALL SELECT f.work_id, 4, k.id FROM keeps k JOIN files f ON f.id = k.file_id WHERE k.one_version) c
    JOIN works w ON w.id = c.work_id WHERE c.what < 4 OR w.kind = 'film';
-- A backup has no roles.
INSERT INTO work_choice_files (choice_id, file_id, is_first) SELECT c.id, f.id, true FROM work_choices c JOIN files f ON f.work_id = c.work_id
    WHERE f.role IN ('', 'version', 'part', 'episode', 'special', 'song');
