-- What each person has done with each file. From now on, watch_progress has what follows from this for each version of a
-- film or an episode. Package progress has the rules, and explains the columns.

{no timeout}

CREATE TABLE plays (
    id           BIGINT  PRIMARY KEY,
    user_id      INTEGER NOT NULL REFERENCES users (id),
    origin_id    INTEGER REFERENCES files (id) ON DELETE SET NULL,
    file_id      INTEGER REFERENCES files (id) ON DELETE SET NULL,
    position     DOUBLE PRECISION NOT NULL CHECK (position >= 0),
    duration     DOUBLE PRECISION NOT NULL CHECK (duration >= 0),
    completed    BOOLEAN NOT NULL,
    ended        BOOLEAN NOT NULL,
    again        BOOLEAN NOT NULL DEFAULT false,
    dismissed    BOOLEAN NOT NULL DEFAULT false,
    client_at    {time}  NOT NULL,
    updated_at   {time}  NOT NULL,
    -- What was played (progress.Item and progress.Extent).
    work_id      INTEGER REFERENCES works (id) ON DELETE SET NULL,
    kind         TEXT    NOT NULL DEFAULT '',
    season       INTEGER NOT NULL DEFAULT 0,
    episode      INTEGER NOT NULL DEFAULT 0,
    last_episode INTEGER NOT NULL DEFAULT 0,
    half         BOOLEAN NOT NULL DEFAULT false,
    name         TEXT    NOT NULL DEFAULT '',
    part         INTEGER NOT NULL DEFAULT 0,
    parts        INTEGER NOT NULL DEFAULT 0,
    length       DOUBLE PRECISION NOT NULL DEFAULT 0,
    part_start   DOUBLE PRECISION NOT NULL DEFAULT 0,
    whole_length DOUBLE PRECISION NOT NULL DEFAULT 0,
    -- The work, after it was deleted. A new work with this name gets the play.
    former_owner INTEGER,
    former_key   {key},
    former_year  INTEGER,
    former_ids   TEXT
);

INSERT INTO plays (id, user_id, origin_id, file_id, position, duration, completed, ended, client_at, updated_at)
    SELECT row_number() OVER (ORDER BY updated_at, file_id), user_id, file_id, file_id, position, duration, completed, completed, client_at, updated_at
    FROM watch_progress;
UPDATE plays SET work_id = f.work_id, kind = CASE WHEN f.role IN ('version', 'part') THEN 'film' ELSE f.role END,
        season = f.season, episode = f.episode_number, last_episode = coalesce(nullif(f.last_episode, 0), f.episode_number),
        half = f.role IN ('episode', 'special') AND f.work_order % 10 >= 5,
        name = CASE WHEN f.role IN ('episode', 'special') AND f.episode_number = 0 THEN f.file_name ELSE '' END,
        part = f.part, length = f.duration
    FROM files f WHERE f.id = plays.file_id AND f.work_id IS NOT NULL AND f.role IN ('version', 'part', 'episode', 'special');

CREATE INDEX plays_newest ON plays (user_id, updated_at, id);
CREATE INDEX plays_work ON plays (work_id, user_id, updated_at, id);
CREATE INDEX plays_file ON plays (file_id);
CREATE INDEX plays_origin ON plays (origin_id);
CREATE INDEX plays_former ON plays (former_owner, substr(former_key, 1, 100)) WHERE former_owner IS NOT NULL;

-- A new version used to start at its beginning. A short look at it must not replace the position in another version, so it
-- becomes the earlier play. The id orders plays with the same time.
UPDATE plays SET id = -plays.id, updated_at = looks.updated_at
    FROM (SELECT p.id, min(o.updated_at) AS updated_at FROM plays p JOIN plays o ON o.work_id = p.work_id AND o.user_id = p.user_id
        WHERE NOT p.completed AND p.position < 60 AND NOT o.completed AND o.position >= 60 AND o.updated_at <= p.updated_at
        AND o.kind = p.kind AND o.season = p.season AND o.episode = p.episode AND o.name = p.name AND o.part = p.part GROUP BY p.id) looks
    WHERE looks.id = plays.id;

ALTER TABLE watch_progress ADD COLUMN again BOOLEAN NOT NULL DEFAULT false; -- the position is that of a second viewing

-- Grouping a work shares its progress. The length of a file decides whether it shares positions.
UPDATE works SET regroup_due = true WHERE id IN (SELECT work_id FROM plays);
{sqlite:
CREATE TRIGGER played_length AFTER UPDATE OF duration ON files WHEN OLD.duration <> NEW.duration BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due AND EXISTS (SELECT 1 FROM plays WHERE work_id = NEW.work_id);
END;
}
{postgres:
CREATE FUNCTION played_length() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE works SET regroup_due = true WHERE id = NEW.work_id AND NOT regroup_due AND EXISTS (SELECT 1 FROM plays WHERE work_id = NEW.work_id);
    RETURN NULL;
END $$;
CREATE TRIGGER played_length AFTER UPDATE OF duration ON files FOR EACH ROW WHEN (OLD.duration <> NEW.duration) EXECUTE FUNCTION played_length();
}
