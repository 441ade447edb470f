package settings

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
	api "github.com/teleplay/teleplay/node/api"
)

// A node without TELEGRAM_BOT_TOKEN that joins a cluster receives settings from the leader: those
// with the tag shared. They replace the node's own values, except for TELEGRAM_PROXY. While the
// node runs, it regularly asks the leader for these settings, because they may change when another
// node leads or when the leader restarts. The node keeps an encrypted copy of the settings in its
// data directory. With this copy it can start while no node leads. It restarts by itself for a setting of the Server page.

// settingsInterval is the pause between two requests for the leader's settings. After
// settingsTimeout a request fails. So a change reaches other nodes within a minute, even if two
// requests fail.
const settingsInterval, settingsTimeout = 15 * time.Second, 5 * time.Second

// setupCall asks the leader for its shared settings, as JSON.
const setupCall cluster.Call[cluster.None, []byte] = "setup"

// Shared gets the leader's settings for a follower.
type Shared struct {
	cluster   *cluster.Cluster
	trial     *Trial
	different atomic.Pointer[[]string] // the last result of Compare
}

// NewShared returns the shared settings of a starting node.
func NewShared(c *cluster.Cluster, t *Trial) *Shared {
	ss := &Shared{cluster: c, trial: t}
	ss.different.Store(new([]string))
	return ss
}

// Different returns which of AUTH_USERS, ADMIN_USERS and JWT_SECRET differ between this node and the leader.
func (ss *Shared) Different() []string { return *ss.different.Load() }

// RolledBack says which of the leader's values this node does not use because it has failed with them, or returns "".
func (ss *Shared) RolledBack() string { return ss.trial.leaderValues.problem() }

// Offer registers the leader's handler, which gives the followers the shared ones of these settings.
func Offer(calls cluster.LeaderCalls, s *config.Settings) {
	setupCall.Handle(calls, func(context.Context, string, cluster.None) ([]byte, error) { return json.Marshal(s.ForFollowers) })
}

// Receive returns the node's own settings together with those from the leader, which have
// priority. It waits for a leader until ctx ends. But if the data directory has a copy of the
// leader's settings from an earlier run, Receive uses this copy when no leader has
// responded within cluster.DiscoveryTime.
func (ss *Shared) Receive(ctx context.Context) (config.Settings, error) {
	own, logged, otherVersion := &ss.cluster.Settings, false, ""
	for started := time.Now(); ; {
		shared, _, err := ss.requestSettings(ctx)
		if err == nil {
			ss.saveCopy(own, shared)
			return own.Merge(shared)
		}
		if shared := own.ReadLeaderCopy(); shared != nil && time.Since(started) > cluster.DiscoveryTime {
			ss.cluster.Log.Info("no leader responds yet: this node starts with the settings that it has last received from a leader")
			return own.Merge(ss.trial.leaderValues.usable(shared))
		}
		if !logged {
			ss.cluster.Log.Info("this node waits for the leader, from which it receives its settings", "err", err)
			if len(own.ClusterSeeds) == 0 {
				ss.cluster.Log.Info(
					"searching for the leader in this network: if it is elsewhere, set its address in CLUSTER_SEEDS; if this node must lead, set TELEGRAM_BOT_TOKEN",
				)
			}
			logged = true
		}
		if problem := ss.cluster.Problems().OtherVersion; problem != "" && problem != otherVersion {
			otherVersion = problem
			ss.cluster.Log.Error(problem) // a node without settings has neither alarms nor pages
		}
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			return config.Settings{}, nil
		}
	}
}

// Update asks for the leader's settings until ctx ends: every settingsInterval, and each
// time that the nodes or the leader have changed. It passes new values to the API if they can
// change while the node runs. s has the settings with which the node has started.
func (ss *Shared) Update(ctx context.Context, s *config.Settings, apiServer *api.API, m *cluster.Machines) {
	own, options := &ss.cluster.Settings, APIOptions(s)
	var last []byte
	for lastLeader := ""; ctx.Err() == nil; {
		changed := ss.cluster.Ring.Changed()
		if shared, leader, err := ss.requestSettings(ctx); err == nil {
			if !bytes.Equal(shared, last) {
				// If several nodes may lead, the values may differ between them, and films must not pause when another one takes over.
				mayRestart := leader == lastLeader && differOnPage(own, last, shared) || !m.SeveralMayLead()
				options = ss.changedOptions(own, s, shared, options, mayRestart)
				apiServer.ChangeOptions(options)
			}
			last, lastLeader = shared, leader
		}
		select {
		case <-changed:
		case <-time.After(settingsInterval):
		case <-ctx.Done():
		}
	}
}

func isOnPage(name string) bool {
	_, ok := findPageSetting(name)
	return ok
}

// differOnPage reports whether two answers of a leader differ in a setting of the Server page that needs a restart.
func differOnPage(own *config.Settings, earlier, later []byte) bool {
	before, _ := own.Merge(earlier) // changedOptions reports values that cannot be used
	after, _ := own.Merge(later)
	return slices.ContainsFunc(before.NeedRestart(&after), isOnPage)
}

// changedOptions returns the options of the API that follow from the leader's new settings. If this
// node cannot use some of these settings, only the list of allowed users changes, so that removed
// users lose their access.
func (ss *Shared) changedOptions(own, s *config.Settings, shared []byte, current api.SharedOptions, mayRestart bool) api.SharedOptions {
	next, err := own.Merge(shared)
	if err != nil {
		ss.cluster.Log.Error(
			"this node cannot use some of the leader's new settings, so it changes only the allowed users: install the same version of TelePlay on all nodes",
			"err", err)
		if len(next.AuthUsers) > 0 {
			current.AuthUsers = next.AuthUsers
		}
		return current
	}
	ss.saveCopy(own, shared)
	names := s.NeedRestart(&next)
	isSaved := bytes.Equal(own.ReadLeaderCopy(), shared) // a node that starts with an older copy would restart again and again
	if mayRestart && isSaved && slices.ContainsFunc(names, isOnPage) && next.Channel == s.Channel {
		ss.cluster.Log.Info("this node starts again, because the leader has new settings", "settings", names)
		_ = ss.cluster.RestartWith(func() (config.Settings, error) { // it fails only during a restart
			ss.trial.leaderValues.try(names, s, &next)
			return *own, nil
		})
	} else if len(names) > 0 {
		ss.cluster.Log.Warn("the leader has new settings that this node uses only after a restart: restart this node", "settings", names)
	}
	return APIOptions(&next)
}

// Compare regularly compares this node's settings with those of the leader until ctx ends.
// If DifferentAccess finds differences, Different returns them.
func (ss *Shared) Compare(ctx context.Context, s *config.Settings) {
	for ; ctx.Err() == nil; sleep.For(ctx, settingsInterval) {
		if shared, _, err := ss.requestSettings(ctx); err == nil {
			names := s.DifferentAccess(shared)
			ss.different.Store(&names)
		}
	}
}

// APIOptions returns the options of the API that may change while the API runs.
func APIOptions(s *config.Settings) api.SharedOptions {
	return api.SharedOptions{
		JWTSecret: []byte(s.JWTSecret), JWTSecretPrevious: []byte(s.JWTPrevious), WebBase: string(s.WebBase), CORSOrigins: s.Origins,
		AuthUsers: s.AuthUsers, AdminUsers: s.AdminUsers,
	}
}

func (ss *Shared) requestSettings(ctx context.Context) (shared []byte, leader string, err error) {
	ctx, cancel := context.WithTimeout(ctx, settingsTimeout)
	defer cancel()
	leader, _ = ss.cluster.Leader()
	shared, err = setupCall.AskLeader(ctx, ss.cluster, cluster.None{})
	return ss.trial.leaderValues.usable(shared), leader, err
}

func (ss *Shared) saveCopy(own *config.Settings, shared []byte) {
	if err := own.WriteLeaderCopy(shared); err != nil {
		ss.cluster.Log.Warn(
			"cannot save a copy of the leader's settings in the data directory: if no leader responds at the next start of this node, the node has only an older copy or none",
			"err", err)
	}
}
