-- Each house keeps its own files, and machines join by invitation.

ALTER TABLE keeps ADD COLUMN site TEXT NOT NULL DEFAULT ''; -- '' = all sites
ALTER TABLE users ADD COLUMN login_site TEXT NOT NULL DEFAULT ''; -- where the person has logged in last; '' = at the leader

CREATE TABLE invitations (
    id         INTEGER PRIMARY KEY CHECK (id > 0),
    token_hash TEXT    NOT NULL UNIQUE,
    site       TEXT    NOT NULL,
    state      TEXT    NOT NULL CHECK (state IN ('open', 'used', 'withdrawn')),
    expires_at {time}  NOT NULL
);

CREATE TABLE removed_nodes (
    node    TEXT PRIMARY KEY,
    address TEXT NOT NULL -- for gossip; '' = unknown
);
