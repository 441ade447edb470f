-- Whether a person prefers sound with narration for blind people, and subtitles for deaf people.
ALTER TABLE languages ADD COLUMN narration BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE languages ADD COLUMN deaf_subtitles BOOLEAN NOT NULL DEFAULT false;
