-- The id that the posts of the library carry (chat/binding.go); '' = Bind has not made it yet.
ALTER TABLE bound_to ADD COLUMN library TEXT NOT NULL DEFAULT '';
