package main

import (
	"os"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestSecondInstallationHasItsOwnPosts: a trial with the same bot and channel runs now and then.
func TestSecondInstallationHasItsOwnPosts(t *testing.T) {
	t.Parallel()
	trial := newBackupFixture(t, 1, "")
	trial.people = trial.people[:1]
	trial.sendAndWait(1) // the trial now has a position in the updates
	trial.node.kill()

	first := *trial
	first.fixture = &fixture{t: t, tg: trial.tg, data: t.TempDir(), port: trial.port}
	first.must(os.CopyFS(first.data, os.DirFS(trial.data)))
	first.deleteDatabase()
	first.serve()
	wait.Until(t, "the bot receives updates", func() bool { return len(first.rows(`SELECT pts FROM bot_state`)) > 0 })
	size := first.send(1)[0]
	first.waitStored(size)
	first.node.kill()

	trial.serve()
	trial.waitStored(size)
	const posts = `SELECT channel_message_id FROM bot_inbox WHERE channel_message_id IS NOT NULL`
	if own, other := trial.rows(posts), first.rows(posts); len(own) != 2 || len(other) != 1 || slices.Contains(own, other[0]) {
		t.Errorf("the trial has the posts %v and the other library %v, want none in common", own, other)
	}
	trial.demoClient = *trial.people[0]
	trial.waitForBot(teleplay.OtherProgramNotice)
	trial.wantAlarm("Another program uses the main bot")
}
