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

// leaderValues remembers for which new values of the leader a follower has restarted. If the follower cannot run with them,
// it uses the old ones until the leader changes them again, or until the process ends.
type leaderValues struct {
	mu     sync.Mutex
	tried  map[string]valueChange // by the name of the setting
	since  time.Time              // when the restart for tried began
	failed map[string]valueChange
}

type valueChange struct{ old, new string }

// try notes that the node restarts for the named settings.
func (v *leaderValues) try(names []string, old, next *config.Settings) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.tried, v.since = map[string]valueChange{}, time.Now()
	for _, name := range names {
		v.tried[name] = valueChange{old.ForFollowers[name], next.ForFollowers[name]}
	}
}

// giveUp is called when the node has failed. It returns the names of the new values that may be the cause, and stops using those.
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

// problem says which of the leader's values the node does not use, or returns "".
func (v *leaderValues) problem() string {
	v.mu.Lock()
	defer v.mu.Unlock()
	if len(v.failed) == 0 {
		return ""
	}
	return fmt.Sprintf("This node could not start with the leader's new value of %s, and uses the old one. Its log says why. Remove the cause, and restart it.",
		strings.Join(slices.Sorted(maps.Keys(v.failed)), ", "))
}

// usable returns the leader's settings with the old value in place of each one that has failed.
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
	shared, _ = json.Marshal(values) // strings always have a JSON form
	return shared
}
