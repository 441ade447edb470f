package settings

import (
	"encoding/json"
	"log/slog"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
	api "github.com/teleplay/teleplay/node/api"
)

// TestRemovedUserInOwnSettings checks that a follower uses the leader's new AUTH_USERS, even if the
// follower's own ADMIN_USERS has the removed user, or if the leader also sends a setting with a
// value that the follower does not know.
func TestRemovedUserInOwnSettings(t *testing.T) {
	own := joiningSettings(t, t.TempDir(), "ADMIN_USERS=1")
	leader := map[string]string{"AUTH_USERS": "1,2", "JWT_SECRET": testSecret}
	options := func() api.SharedOptions {
		t.Helper()
		shared, err := json.Marshal(leader)
		if err != nil {
			t.Fatal(err)
		}
		s, err := own.Merge([]byte(`{"AUTH_USERS":"1,2"}`))
		if err != nil {
			t.Fatal(err)
		}
		return NewShared(openCluster(t, new(config.Settings), new(Trial)), new(Trial)).changedOptions(own,
			&s, shared, api.SharedOptions{JWTSecret: []byte("old"), AuthUsers: []int64{1, 2}}, true)
	}
	leader["AUTH_USERS"] = "2"
	if o := options(); !slices.Equal(o.AuthUsers, []int64{2}) || string(o.JWTSecret) != testSecret {
		t.Errorf("after the leader changed its settings, the node allows the users %v and has the JWT_SECRET %q, want user 2 and the leader's secret",
			o.AuthUsers, o.JWTSecret)
	}
	leader["AUTH_USERS"], leader["LEGACY_APPS"] = "3", "a word of a later version"
	if o := options(); !slices.Equal(o.AuthUsers, []int64{3}) || string(o.JWTSecret) != "old" {
		t.Errorf(
			"after the leader sent a value that the node does not know, the node allows the users %v and has the JWT_SECRET %q, want user 3 and the old secret",
			o.AuthUsers, o.JWTSecret)
	}
}

func TestOnlyAChangeOnThePageRestartsAFollower(t *testing.T) {
	own, earlier := joiningSettings(t, t.TempDir()), []byte(`{"AUTH_USERS":"1","JELLYFIN_APPS":"on"}`)
	check.Equal(t, differOnPage(own, earlier, []byte(`{"AUTH_USERS":"1,2","JELLYFIN_APPS":"on"}`)), false)
	check.Equal(t, differOnPage(own, earlier, []byte(`{"AUTH_USERS":"1","JELLYFIN_APPS":"off"}`)), true)
}

// TestSettingsArriveInAMinute checks that a change of the leader's settings reaches a node within a
// minute, even if the leader does not respond to two requests.
func TestSettingsArriveInAMinute(t *testing.T) {
	if slowest := 3*settingsInterval + 2*settingsTimeout; slowest > time.Minute {
		t.Errorf("a change of the leader's settings may reach a node only after %v, want at most a minute", slowest)
	}
}

func TestFollowerRestartsOnlyWithACopyOfTheNewSettings(t *testing.T) {
	for _, canSave := range []bool{true, false} {
		own := joiningSettings(t, t.TempDir())
		if !canSave {
			own.DataDir = os.DevNull
		}
		s, err := own.Merge([]byte(`{"AUTH_USERS":"1"}`))
		if err != nil {
			t.Fatal(err)
		}
		trial := new(Trial)
		c := openCluster(t, new(config.Settings), trial)
		NewShared(c, trial).changedOptions(own, &s, []byte(`{"AUTH_USERS":"1","JELLYFIN_APPS":"on"}`), api.SharedOptions{}, true)
		check.Equal(t, c.IsRestarting(), canSave)
	}
}

const testSecret = "0123456789abcdef0123456789abcdef"

// joiningSettings returns the settings of a node with the data directory dir that joins a cluster.
func joiningSettings(t *testing.T, dir string, environ ...string) *config.Settings {
	t.Helper()
	s, _, problems := config.Read(append(environ, "CLUSTER_SECRET=a secret of at least thirty-two bytes", "DATA_DIR="+dir), dir)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	return &s
}

// openCluster returns the cluster of a node without CLUSTER_SECRET that does not run.
func openCluster(t *testing.T, s *config.Settings, trial *Trial) *cluster.Cluster {
	return check.Must(cluster.Open(cluster.Options{Settings: *s, Stop: func(error) {}, OnTrial: trial.IsOn, Log: slog.New(slog.DiscardHandler)}))(t)
}
