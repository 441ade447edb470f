package upgrade_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeOfACluster upgrades a leader, and a follower that has only the cluster secret. The follower can also start alone, from
// its copy of the leader's settings. Both keep their ids and their caches.
func testUpgradeOfACluster(t *testing.T, old release) {
	s := newReleasedSite(t, old)
	follower := s.Followers[0]
	film := s.SendVideo("Film.mkv", 24<<20)
	s.PlayAt(follower.URL, film)
	wait.Until(t, "the film is in the disk caches", func() bool {
		nodes := s.StatusNodes(s.URL)
		return len(nodes) == 2 && nodes[0].Disk.Bytes+nodes[1].Disk.Bytes >= film.Size
	})
	edited, replaced := s.StoreFilm(101), s.StoreFilm(102)
	member := s.Fixture
	if old != firstRelease { // it had no requests to join, and no shares
		member = s.AllowStranger("Carol")
		var folder struct{ ID int32 }
		s.Call(http.MethodPost, "/api/folders", map[string]any{"name": "Family"}, &folder)
		s.Call(http.MethodPatch, "/api/files/"+film.ID, map[string]any{"folder_id": folder.ID}, nil)
		s.Call(http.MethodPut, fmt.Sprintf("/api/folders/%d/shares", folder.ID), map[string]any{"shares": []any{map[string]any{"user_id": nil}}}, nil)
	}
	ids, downloaded := nodeIDs(s), s.Downloaded(film)

	stopSite(s)
	startUpgraded(t, follower)
	wait.Until(t, "the follower accepts a login without a leader", func() bool {
		return httpcall.JSON(t.Context(), http.MethodGet, follower.URL+"/api/cluster", s.Token, nil, nil) == nil
	})
	follower.Stop() // it would look for its leader again only after some seconds
	startUpgradedSite(s)
	check.Equal(t, nodeIDs(s), ids)
	s.PlayAt(s.URL, film)
	member.PlayAt(follower.URL, film)
	check.Equal(t, s.Downloaded(film), downloaded)

	// The library knows the document of each post.
	s.AsChannelOwner(http.MethodPatch, edited.Post, map[string]any{"text": "a new caption"})
	s.ReplaceFilm(replaced)
	s.WantStatus(follower.URL+s.TicketPath(edited.ID), edited, http.StatusPartialContent)
	s.WantStatus(follower.URL+s.TicketPath(replaced.ID), replaced, http.StatusGone)
}

// newReleasedSite starts a leader and a follower of a release. Each has a bot and owns chunks.
func newReleasedSite(t *testing.T, old release, settings ...string) *proctest.HomeSite {
	s := proctest.NewHomeSite(t, old.instead(t), 1, append(settings, "ADMIN_USERS=777000001")...)
	s.Join(old.instead(t))
	s.WaitOwners(2)
	return s
}

// upgradeSite stops all nodes, and starts them with the current version.
func upgradeSite(s *proctest.HomeSite) {
	stopSite(s)
	startUpgradedSite(s)
}

func stopSite(s *proctest.HomeSite) {
	for _, n := range s.Followers {
		n.Stop()
	}
	s.Node.Stop()
}

func startUpgraded(t *testing.T, n *proctest.HomeNode) {
	n.Process = proctest.StartProcess(t, n.Env, "serve", "--no-limits")
}

// startUpgradedSite starts the leader, and then the followers.
func startUpgradedSite(s *proctest.HomeSite) {
	s.Before = ":"
	s.StartLeader()
	for _, n := range s.Followers {
		startUpgraded(s.T, n)
		s.WaitLibrary(n.URL)
	}
	s.WaitOwners(1 + len(s.Followers))
}

func nodeIDs(s *proctest.HomeSite) (ids []string) {
	for _, n := range s.StatusNodes(s.URL) {
		ids = append(ids, n.ID)
	}
	slices.Sort(ids)
	return ids
}
