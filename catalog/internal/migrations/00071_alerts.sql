-- Which problems the bot has told the administrators: alerts.State as JSON.
CREATE TABLE alerts (
    id    INTEGER PRIMARY KEY CHECK (id = 1),
    state TEXT    NOT NULL
);
