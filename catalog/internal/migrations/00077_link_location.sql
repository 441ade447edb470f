-- A public link tells where photos and videos were made only if its owner has chosen that.
ALTER TABLE links ADD COLUMN with_location BOOLEAN NOT NULL DEFAULT false;
