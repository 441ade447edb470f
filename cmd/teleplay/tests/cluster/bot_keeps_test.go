package cluster_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// A person keeps a film with the bot's button, and the node fetches it. Removing the person ends the keep.
func TestKeepInTheChat(t *testing.T) {
	t.Parallel()
	const size = 20 << 20 // more than a node prepares of a new film
	f := proctest.NewFixtureUnder(t, ":", []string{"AUTH_USERS=777000001", "CACHE_DISK_SIZE=64MiB", "KEEP_SIZE=64MiB"})
	carol := f.AllowStranger("Carol")
	carol.SendSynthetic(1, size, 0)
	var list struct {
		Keeps       []struct{ Stored int64 }
		Limit, Used int64
	}
	readList := func() bool { return f.API(t.Context(), http.MethodGet, "/api/keeps", nil, &list) == nil }
	wait.Until(t, "the node has room", func() bool { return readList() && list.Limit >= size })

	carol.PressButton("Saved", "Keep at home")
	carol.WaitForBot("is kept at home for you")
	wait.Until(t, "the film is stored", func() bool { return readList() && len(list.Keeps) == 1 && list.Keeps[0].Stored == size })
	var atHome struct{ Files []struct{ Kept bool } }
	if err := carol.API(t.Context(), http.MethodGet, "/api/files?at_home=1", nil, &atHome); err != nil || len(atHome.Files) != 1 || !atHome.Files[0].Kept {
		t.Fatalf("the files at home are %+v (error %v), want the kept film", atHome.Files, err)
	}

	f.SayToBot("/people")
	f.PressButton("1. allowed: Carol", "1. Carol")
	f.PressButton("Remove ends", "Remove")
	wait.Until(t, "the film is released", func() bool { return readList() && len(list.Keeps) == 0 && list.Used == 0 })
}
