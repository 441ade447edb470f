package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// recordLeaders makes the database record from now on which node leads in each epoch, and which
// nodes write to the library in that epoch.
func (c *testCluster) recordLeaders() {
	c.t.Helper()
	c.execSQL(`CREATE SCHEMA watch;
		CREATE TABLE watch.leaders (epoch bigint, before bigint, holder text);
		CREATE TABLE watch.writers (epoch bigint, node text, PRIMARY KEY (epoch, node));
		INSERT INTO watch.leaders SELECT epoch, 0, holder FROM lease;
		CREATE FUNCTION watch.leads() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			INSERT INTO watch.leaders VALUES (NEW.epoch, OLD.epoch, NEW.holder); RETURN NULL; END $$;
		CREATE TRIGGER leads AFTER UPDATE ON lease FOR EACH ROW WHEN (NEW.epoch <> OLD.epoch) EXECUTE FUNCTION watch.leads();
		CREATE FUNCTION watch.writes() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			INSERT INTO watch.writers SELECT epoch, current_setting('application_name') FROM public.lease ON CONFLICT DO NOTHING; RETURN NULL; END $$;
		DO $$ DECLARE name text; BEGIN
			FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'lease' LOOP
				EXECUTE format('CREATE TRIGGER writes AFTER INSERT OR UPDATE OR DELETE ON public.%I FOR EACH STATEMENT EXECUTE FUNCTION watch.writes()', name);
			END LOOP;
		END $$`)
}

// checkOneLeader checks what the database and the fake Telegram have recorded since recordLeaders.
// Each epoch must be higher than the previous one, and only the leader of an epoch may have written
// in it. No two nodes may have used the same auth key.
func (c *testCluster) checkOneLeader() {
	c.t.Helper()
	var epochs, writers, notHigher, wrongWriters int
	if err := c.db.QueryRow(c.t.Context(), `SELECT (SELECT count(*) FROM watch.leaders), (SELECT count(*) FROM watch.writers),
		(SELECT count(*) FROM watch.leaders WHERE epoch <= before),
		(SELECT count(*) FROM watch.writers WHERE NOT EXISTS (SELECT FROM watch.leaders WHERE leaders.epoch = writers.epoch AND holder = node))`).Scan(&epochs,
		&writers, &notHigher, &wrongWriters); err != nil {
		c.t.Fatal(err)
	}
	if writers == 0 || notHigher > 0 || wrongWriters > 0 {
		c.t.Errorf("%d of %d epochs were not higher than the previous one; %d nodes wrote, %d of them in the epoch of another node",
			notHigher, epochs, writers, wrongWriters)
	}
	keys := map[string]string{}
	for _, v := range c.mainBotSessions() {
		at, _, _ := strings.Cut(v.Remote, ":")
		if previous, known := keys[v.Key]; known && previous != at {
			c.t.Errorf("the auth key %s was used from %s and from %s", v.Key, previous, at)
		}
		keys[v.Key] = at
	}
	var stats struct {
		Totals struct {
			Duplicated int `json:"keys_duplicated"`
		}
	}
	c.tg.GetJSON(c.t, "/stats", &stats)
	if stats.Totals.Duplicated > 0 {
		c.t.Errorf("Telegram deleted %d auth keys because two nodes used them", stats.Totals.Duplicated)
	}
}

type botSession struct {
	Key     string `json:"auth_key_id"`
	Remote  string
	Updates bool
	Opened  time.Time
	Closed  *time.Time
}

// mainBotSessions returns the connections of the main bot, as the fake Telegram has recorded them.
func (c *testCluster) mainBotSessions() []botSession {
	c.t.Helper()
	var out struct{ Sessions []botSession }
	c.tg.GetJSON(c.t, fmt.Sprintf("/sessions?account=%d", c.Bot), &out)
	return out.Sessions
}

// receivesUpdates reports whether this node has an open connection of the main bot that receives
// updates.
func (n *testNode) receivesUpdates() bool {
	n.t.Helper()
	return slices.ContainsFunc(n.mainBotSessions(), func(v botSession) bool {
		return v.Updates && v.Closed == nil && strings.HasPrefix(v.Remote, n.address+":")
	})
}

// waitNewLeader waits until another node takes over the lead, with a higher epoch. The parameter of
// is the previous leader, and epoch is its epoch. The results are the new leader and how long the
// wait took.
func (c *testCluster) waitNewLeader(of *testNode, epoch int64) (*testNode, time.Duration) {
	c.t.Helper()
	started := time.Now()
	var next *testNode
	wait.Until(c.t, "another node leads", func() bool {
		n, now := c.leaseHolder()
		next = n
		return n != nil && n != of && now > epoch
	})
	return next, time.Since(started)
}

// waitAccepted waits until the bot has stored a file that was sent after the call of waitAccepted. Another goroutine
// must send the files. The bot posts a file only when the library has the one before it, so two new posts prove that.
func waitAccepted(u *proctest.Uploads) {
	u.T.Helper()
	var news struct {
		Rev      int64
		Messages []struct{ Media struct{ Size int } }
	}
	chat, sent := fmt.Sprintf("/users/%d/chats/%d", u.User, u.Bot), map[int]bool{}
	u.Telegram.GetJSON(u.T, chat+"?after_rev=0", &news)
	wait.Until(u.T, "the bot saves files", func() bool {
		news.Messages = nil
		u.Telegram.GetJSON(u.T, fmt.Sprintf("%s?after_rev=%d&wait=1s", chat, news.Rev), &news)
		for _, m := range news.Messages {
			sent[m.Media.Size] = true
		}
		n := 0
		for size := range u.Telegram.Copies(u.T) {
			if size > 0 && sent[size] {
				n++
			}
		}
		return n >= 2
	})
}
