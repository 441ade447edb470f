-- The programs, such as one vips on one node, for which an ingest job has repeated its failed tasks (tasks/frames.go).
CREATE TABLE ingest_programs (
    job     TEXT   NOT NULL,
    program BIGINT NOT NULL,
    PRIMARY KEY (job, program)
);
