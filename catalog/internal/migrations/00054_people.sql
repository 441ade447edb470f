-- The people, audience ratings, taglines and collections of works. They are read or fetched again after a restore.

{no timeout}

ALTER TABLE works ADD COLUMN audience_rating DOUBLE PRECISION NOT NULL DEFAULT 0; -- up to 10; 0 = unknown
ALTER TABLE work_details ADD COLUMN tagline TEXT NOT NULL DEFAULT '';
ALTER TABLE work_details ADD COLUMN collection TEXT NOT NULL DEFAULT '';
ALTER TABLE work_details ADD COLUMN collection_id INTEGER; -- see works.CollectionNamed; NULL = none
CREATE INDEX work_details_collection ON work_details (collection_id) WHERE collection_id IS NOT NULL;

CREATE TABLE work_people (
    work_id  INTEGER NOT NULL REFERENCES works (id) ON DELETE CASCADE,
    position INTEGER NOT NULL,
    name     TEXT    NOT NULL,
    name_key {key}   NOT NULL, -- works.NameKey
    job      TEXT    NOT NULL,
    role     TEXT    NOT NULL,
    PRIMARY KEY (work_id, position)
);
CREATE INDEX work_people_name ON work_people (name_key, work_id);

-- What was stored of NFO files and of providers' answers lacks these fields.
UPDATE works SET details_due = details_due + 1 WHERE kind <> 'album' AND id IN (SELECT work_id FROM work_details);
