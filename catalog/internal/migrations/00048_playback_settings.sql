-- What players do by themselves for a person or a profile. Without a row, autoplay is on and intros are not skipped.
CREATE TABLE playback_settings (
    user_id     INTEGER PRIMARY KEY REFERENCES users (id) ON DELETE CASCADE,
    autoplay    BOOLEAN NOT NULL,
    skip_intros BOOLEAN NOT NULL
);
