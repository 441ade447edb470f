-- People outside AUTH_USERS who have asked to use the library, and what administrators have decided.
CREATE TABLE join_requests (
    id          INTEGER PRIMARY KEY CHECK (id > 0),
    telegram_id BIGINT  NOT NULL UNIQUE,
    username    TEXT    NOT NULL,
    first_name  TEXT    NOT NULL,
    last_name   TEXT    NOT NULL,
    state       TEXT    NOT NULL CHECK (state IN ('waiting', 'allowed', 'refused')),
    decided_by  TEXT    NOT NULL, -- name of the administrator who has last changed the state
    created_at  {time}  NOT NULL
);
