-- The addresses that nodes have taken for an invitation, as JSON (machines.Readdressing); '' = there is nothing to undo.
ALTER TABLE invitations ADD COLUMN readdressing TEXT NOT NULL DEFAULT '';

-- The hashes of the cluster's secrets that a removed machine knows. While one of them is in use, only admitted nodes are trusted.
CREATE TABLE exposed_secrets (hash {key} PRIMARY KEY);
CREATE TABLE admitted_nodes (node {key} PRIMARY KEY);

-- The times of deletions for which only the node's own clock was known (store/trash_time.go).
CREATE TABLE unconfirmed_times (deleted_at {time} NOT NULL PRIMARY KEY);

-- The access that the library lacks because an older backup was restored, and not because somebody has ended it (backups/carry_access.go).
CREATE TABLE lost_access (name {key} PRIMARY KEY);
-- The access that the library had after its restores. If it lacks some of that, somebody has ended it since.
CREATE TABLE restored_access (name {key} PRIMARY KEY);
