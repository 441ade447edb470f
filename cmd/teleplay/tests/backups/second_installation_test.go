package backups_test

import (
	"os"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestSecondInstallationHasItsOwnPosts: a trial with the same bot and channel runs now and then.
func TestSecondInstallationHasItsOwnPosts(t *testing.T) {
	t.Parallel()
	trial := proctest.NewBackupFixture(t, 1, "")
	trial.People = trial.People[:1]
	trial.SendAndWait(1) // the trial now has a position in the updates
	trial.Node.Kill()

	first := *trial
	first.Fixture = &proctest.Fixture{T: t, Telegram: trial.Telegram, Data: t.TempDir(), Port: trial.Port}
	first.Must(os.CopyFS(first.Data, os.DirFS(trial.Data)))
	first.DeleteDatabase()
	first.Serve()
	wait.Until(t, "the bot receives updates", func() bool { return len(first.Rows(`SELECT pts FROM bot_state`)) > 0 })
	size := first.Send(1)[0]
	first.WaitStored(size)
	first.Node.Kill()

	trial.Serve()
	trial.WaitStored(size)
	const posts = `SELECT channel_message_id FROM bot_inbox WHERE channel_message_id IS NOT NULL`
	if own, other := trial.Rows(posts), first.Rows(posts); len(own) != 2 || len(other) != 1 || slices.Contains(own, other[0]) {
		t.Errorf("the trial has the posts %v and the other library %v, want none in common", own, other)
	}
	trial.Client = *trial.People[0]
	trial.WaitForBot(teleplay.OtherProgramNotice)
	wantAlarm(trial, "Another program uses the main bot")
}
