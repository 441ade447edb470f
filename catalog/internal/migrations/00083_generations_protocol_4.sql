-- See teleplay.Lineage.
ALTER TABLE backups ADD COLUMN generation BIGINT NOT NULL DEFAULT 0;
ALTER TABLE backups ADD COLUMN provisional BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE backups ADD COLUMN runs TEXT NOT NULL DEFAULT '[]'; -- JSON list
ALTER TABLE backups ADD COLUMN list_key {blob}; -- NULL = it follows from the present secret
