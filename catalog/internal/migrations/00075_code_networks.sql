-- Where the device is that has asked for a login code: a teleplay.Network.
ALTER TABLE login_codes ADD COLUMN network TEXT NOT NULL DEFAULT '';
