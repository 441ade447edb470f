package settings

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/config"
)

// leaderValues lets a follower roll back settings that it has received from the leader. If the follower fails after restarting
// with new values, it uses the old ones until the leader changes them again, or until the process ends.
type leaderValues struct {
	mu     sync.Mutex
	tried  map[string]valueChange // the changes that caused the last restart, by setting name
	since  time.Time              // when that restart began
	failed map[string]valueChange
}

type valueChange struct{ old, new string }

// try records the old and new values of the named settings just before the node restarts to apply them, so that giveUp can roll them back.
func (v *leaderValues) try(names []string, old, next *config.Settings) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.tried, v.since = map[string]valueChange{}, time.Now()
	for _, name := range names {
		v.tried[name] = valueChange{old.ForFollowers[name], next.ForFollowers[name]}
	}
}

// giveUp rolls back the leader's new values after this node has failed, and returns the names of the rolled-back settings. It does so only if the
// node restarted to apply those values within the last trialTime. Otherwise it returns nil.
func (v *leaderValues) giveUp() []string {
	v.mu.Lock()
	defer v.mu.Unlock()
	tried := v.tried
	v.tried = nil
	if time.Since(v.since) > trialTime {
		return nil
	}
	if v.failed == nil {
		v.failed = map[string]valueChange{}
	}
	maps.Copy(v.failed, tried)
	return slices.Sorted(maps.Keys(tried))
}

// problem returns the text of an alarm that names the rolled-back settings, or "" if there are none.
func (v *leaderValues) problem() string {
	v.mu.Lock()
	defer v.mu.Unlock()
	if len(v.failed) == 0 {
		return ""
	}
	return fmt.Sprintf("This node could not start with the leader's new value of %s, and uses the old one. Its log says why. Remove the cause, and restart it.",
		strings.Join(slices.Sorted(maps.Keys(v.failed)), ", "))
}

// usable takes the leader's settings as JSON, and returns the JSON that this node should use. Each value with which this node has failed is
// replaced by the setting's previous value.
func (v *leaderValues) usable(shared []byte) []byte {
	v.mu.Lock()
	defer v.mu.Unlock()
	var values map[string]string
	if len(v.failed) == 0 || json.Unmarshal(shared, &values) != nil || values == nil {
		return shared
	}
	for name, change := range v.failed {
		switch {
		case values[name] != change.new:
			delete(v.failed, name)
		case change.old == "":
			delete(values, name)
		default:
			values[name] = change.old
		}
	}
	shared, _ = json.Marshal(values) // marshalling a map of strings cannot fail
	return shared
}
