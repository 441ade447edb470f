-- PostgreSQL keeps each version of a row until the transaction ends, and walks them all for the next update. So deleting
-- a long series took the square of its episodes. One new number in a transaction is enough: nothing keeps what a write has read.
{sqlite:
SELECT 1;
}
{postgres:
CREATE OR REPLACE FUNCTION work_file_moved() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO work_changes SELECT OLD.user_id, OLD.work_id, coalesce(max(number), 0) + 1 FROM work_changes WHERE user_id = OLD.user_id
        ON CONFLICT (user_id, work_id) DO UPDATE SET number = excluded.number WHERE work_changes.xmin <> pg_current_xact_id()::xid;
    RETURN NULL;
END $$;
}
