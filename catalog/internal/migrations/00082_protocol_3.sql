-- This changes nothing. A program with a lower teleplay.Protocol refuses the schema from here on, so it cannot lead.
SELECT 1;
