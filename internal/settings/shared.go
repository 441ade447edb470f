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

// This file passes the leader's settings to followers that have no TELEGRAM_BOT_TOKEN. Such a follower receives the fields of config.Settings that
// have the struct tag "shared". These override the follower's own values, except for TELEGRAM_PROXY. The follower polls for them, because they can
// change when the leader restarts or another node takes over. It keeps an encrypted copy in its data directory, so that it can start while no node
// leads. When a shared setting is changed on the Server page, the follower restarts itself.

// A follower polls for the leader's settings every settingsInterval, with the timeout settingsTimeout. So a change reaches
// it within a minute, even if two requests fail.
const settingsInterval, settingsTimeout = 15 * time.Second, 5 * time.Second

// setupCall asks the leader for its shared settings, as JSON.
const setupCall cluster.Call[cluster.None, []byte] = "setup"

// Shared fetches the leader's settings for a follower, and keeps them up to date.
type Shared struct {
	cluster   *cluster.Cluster
	trial     *Trial
	different atomic.Pointer[[]string] // which of AUTH_USERS, ADMIN_USERS and JWT_SECRET differed from the leader's at the last poll
}

// NewShared creates the Shared of a starting node.
func NewShared(c *cluster.Cluster, t *Trial) *Shared {
	ss := &Shared{cluster: c, trial: t}
	ss.different.Store(new([]string))
	return ss
}

// Different returns which of AUTH_USERS, ADMIN_USERS and JWT_SECRET differ between this node and the leader.
func (ss *Shared) Different() []string { return *ss.different.Load() }

// RolledBack returns an alarm text if this node has failed with new settings from the leader and has gone back to the old ones. Otherwise it returns "".
func (ss *Shared) RolledBack() string { return ss.trial.leaderValues.problem() }

// Offer registers the leader's handler for setupCall, which sends followers the shared settings in s.
func Offer(calls cluster.LeaderCalls, s *config.Settings) {
	setupCall.Handle(calls, func(context.Context, string, cluster.None) ([]byte, error) { return json.Marshal(s.ForFollowers) })
}

// Receive returns the node's own settings together with those from the leader, which have priority. It waits for a leader until ctx ends. But if the data
// directory has a copy of the leader's settings from an earlier run, Receive uses this copy when no leader has responded within cluster.DiscoveryTime.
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
			// Log the problem, because a node that has no settings yet cannot show it as an alarm or on a page.
			ss.cluster.Log.Error(problem)
		}
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			return config.Settings{}, nil
		}
	}
}

// Update keeps a follower's settings in step with the leader's until ctx ends. It polls the leader every settingsInterval, and whenever gossip reports a change
// in the cluster. Values that need no restart are passed to the API. The s argument has the settings with which the node has started.
func (ss *Shared) Update(ctx context.Context, s *config.Settings, apiServer *api.API, m *cluster.Machines) {
	own, options := &ss.cluster.Settings, APIOptions(s)
	var last []byte
	for lastLeader := ""; ctx.Err() == nil; {
		changed := ss.cluster.Ring.Changed()
		if shared, leader, err := ss.requestSettings(ctx); err == nil {
			if !bytes.Equal(shared, last) {
				// Decide whether this node may restart to apply the new settings, which interrupts playback. If several nodes can become leader,
				// each has its own settings, so a mere change of leader can look like a change of settings. In such a cluster, allow a restart only
				// if the leader is still the same node and has changed a setting of the Server page.
				mayRestart := (leader == lastLeader && differOnPage(own, last, shared)) || !m.SeveralMayLead()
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

// differOnPage compares two versions of the leader's settings (JSON). It reports whether they differ in a setting that is on the Server page and
// that takes effect only after a restart.
func differOnPage(own *config.Settings, earlier, later []byte) bool {
	before, _ := own.Merge(earlier) // errors are ignored here, because changedOptions logs them
	after, _ := own.Merge(later)
	return slices.ContainsFunc(before.NeedRestart(&after), isOnPage)
}

// changedOptions applies the leader's new settings, given as JSON, and returns the new options for the API. It restarts the node if a changed setting of the
// Server page needs that and mayRestart is true. If this node cannot use some of the new settings, changedOptions returns the current options. It then updates
// only their list of allowed users, so that removed users still lose their access.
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
	// Restart only if the new settings are on disk. Otherwise the node might start with the old copy, see the change again, and restart in a loop.
	isSaved := bytes.Equal(own.ReadLeaderCopy(), shared)
	if mayRestart && isSaved && slices.ContainsFunc(names, isOnPage) && next.Channel == s.Channel {
		ss.cluster.Log.Info("this node starts again, because the leader has new settings", "settings", names)
		// The error is ignored, because RestartWith fails only if the node is already restarting.
		_ = ss.cluster.RestartWith(func() (config.Settings, error) {
			ss.trial.leaderValues.try(names, s, &next)
			return *own, nil
		})
	} else if len(names) > 0 {
		ss.cluster.Log.Warn("the leader has new settings that this node uses only after a restart: restart this node", "settings", names)
	}
	return APIOptions(&next)
}

// Compare polls the leader until ctx ends, and records which of AUTH_USERS, ADMIN_USERS and JWT_SECRET differ between the leader and s. The method
// Different returns the latest result.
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
