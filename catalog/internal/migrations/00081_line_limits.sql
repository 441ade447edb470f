-- The limits for background traffic that administrators have chosen on the Server page (nodes/limits.go).
CREATE TABLE line_limits (
    name  {key} PRIMARY KEY, -- of the setting
    value TEXT  NOT NULL     -- as in the environment; '' = the default
);
