-- A profile also has a row in users, so that it has its own progress, favourites, languages and events.
ALTER TABLE users ADD COLUMN is_profile BOOLEAN NOT NULL DEFAULT false;

CREATE TABLE profiles (
    id       INTEGER PRIMARY KEY REFERENCES users (id),
    user_id  INTEGER NOT NULL REFERENCES users (id),
    position INTEGER NOT NULL, -- grows with each new profile of the person
    name     TEXT    NOT NULL CHECK (name <> ''),
    max_age  INTEGER CHECK (max_age >= 0) -- NULL = ratings do not count
);
CREATE INDEX profiles_user ON profiles (user_id);

-- The chosen folders of a child. The row of a deleted folder stays, so that the profile stays a child's.
CREATE TABLE profile_folders (
    folder_id  INTEGER NOT NULL,
    profile_id INTEGER NOT NULL REFERENCES users (id),
    PRIMARY KEY (folder_id, profile_id)
);
CREATE INDEX profile_folders_profile ON profile_folders (profile_id);
