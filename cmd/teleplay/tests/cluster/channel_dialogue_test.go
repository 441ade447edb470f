package cluster_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestChannelIsAttachedInTheChat(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixture(t)
	c := proctest.NewScannedChannel(f, "Tinvale")
	c.Post(true, c.Film(1), c.Film(2))
	f.PressButton("You have added me to the channel Tinvale.", "Attach")
	f.WaitForBot("I have read the channel Tinvale and added 2 files.")
	f.SayToBot("/channels")
	f.WaitForBot("Tinvale\n2 files.")
}
