-- The leader: the only process that writes to this database and runs the bot.
-- catalog is a random id of the library. In PostgreSQL, expires_at follows the clock of the database,
-- and UNIQUE makes a change of epoch wait for transactions that hold the row with FOR KEY SHARE.
CREATE TABLE lease (
    id         INTEGER PRIMARY KEY CHECK (id = 1),
    epoch      BIGINT  NOT NULL UNIQUE, -- counts the leaders
    holder     TEXT    NOT NULL,
    address    TEXT    NOT NULL,
    catalog    TEXT    NOT NULL, -- the library's name for itself
    expires_at {time}  NOT NULL -- 0: the lock beside the file says how long
);
{sqlite:
INSERT INTO lease (id, epoch, holder, address, catalog, expires_at) VALUES (1, 0, '', '', lower(hex(randomblob(16))), 0);
}
{postgres:
INSERT INTO lease (id, epoch, holder, address, catalog, expires_at) VALUES (1, 0, '', '', replace(gen_random_uuid()::text, '-', ''), 'epoch');
}
