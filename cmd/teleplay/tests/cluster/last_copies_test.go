package cluster_test

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
)

// TestLastCopiesPlayAfterARebuild deletes the posts of a season that is kept on two nodes.
func TestLastCopiesPlayAfterARebuild(t *testing.T) {
	t.Parallel()
	s, episodes := newSiteWithKeptSeason(t)
	follower := s.Followers[0]
	s.Node.Stop()
	follower.Stop()
	for post := range episodes {
		if err := s.Control.Do(t.Context(), http.MethodDelete, fmt.Sprint(proctest.ChannelPosts, "/", post+1), nil, nil); err != nil {
			t.Fatal(err)
		}
	}
	var report bytes.Buffer
	env := append(s.Telegram.NodeSettings(s.Data, s.Port), s.LeaderSettings()...)
	if err := (recovery.RebuildCommand{}).Run(t.Context(), &cli.Program{Env: env, Stdout: &report, Stderr: t.Output()}); err != nil {
		t.Fatal(err)
	}
	if text := report.String(); strings.Count(text, "plays only while its machines run") != len(episodes) || strings.Contains(text, "does not play") {
		t.Errorf("rebuild has printed: %s", text)
	}
	s.Settings = append(s.Settings, "KEEP_SIZE=10MiB") // room for another film
	s.StartLeader()
	s.StartFollower(follower)
	s.WaitProblem("last copy at home: 3")
	s.WaitLimit(18 << 20)
	s.KeepAnotherFilm()
	s.WaitStored(3 * proctest.EpisodeSize)
	for _, e := range episodes {
		s.PlayAt(follower.URL, e)
		s.PlayAt(s.URL, e)
	}
}
