package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// maxIncidents is how many incidents this node remembers. An incident is an event of interest to the operator, such as the loss of a node.
const maxIncidents = 100

// incidents is the list of what has happened to the cluster's nodes and to the bots of this node.
// Each incident is a difference between two observations. The zero value is an empty list.
type incidents struct {
	mu       sync.Mutex
	previous observation
	entries  []api.Incident // the incidents, oldest first
}

// update compares the newest observation with the previous one, and records each important change as an incident.
func (i *incidents) update(now observation, when time.Time) {
	i.mu.Lock()
	defer i.mu.Unlock()
	add := func(kind, text string, args ...any) {
		i.entries = append(i.entries, api.Incident{At: api.Time{Time: when}, Kind: kind, Text: fmt.Sprintf(text, args...)})
	}
	states := map[ring.NodeID]ring.State{}
	for _, m := range i.previous.members {
		states[m.ID] = m.State
	}
	for _, m := range now.members {
		if text := stateChange(cmp.Or(states[m.ID], ring.Gone), m.State); text != "" {
			add("node", "%s %s.", m.Name, text)
		}
	}
	if now.leader != i.previous.leader {
		if now.leader.epoch == 0 {
			add("leader", "No node leads.")
		} else {
			add("leader", "%s leads now.", now.nodeName(now.leader.node))
		}
	}
	if names, previousNames := now.storingNodes(), i.previous.storingNodes(); names != previousNames {
		add("ring", "Nodes that store files: %s.", cmp.Or(names, "none"))
	}
	for _, bot := range slices.Sorted(maps.Keys(now.unusable)) {
		unusable := now.unusable[bot]
		switch wasUnusable := i.previous.unusable[bot]; {
		case unusable && !wasUnusable:
			add("bot", "Bot %d cannot be used.", bot)
		case wasUnusable && !unusable:
			add("bot", "Bot %d can be used again.", bot)
		}
	}
	i.previous = now
	i.entries = slices.Delete(i.entries, 0, max(0, len(i.entries)-maxIncidents))
}

// stateChange describes a change of a node's state, as the rest of a sentence that begins with the node's name. It returns "" if nobody needs to know.
func stateChange(before, now ring.State) string {
	running := func(s ring.State) bool { return s == ring.Alive || s == ring.Warming }
	switch {
	case now == before, running(now) && running(before):
		return ""
	case now == ring.Gone:
		return "is gone"
	case now == ring.Draining:
		return "is stopping"
	case now == ring.Suspect:
		return "does not answer pings"
	case before == ring.Suspect:
		return "answers pings again"
	}
	return "is running"
}

// storingNodes returns the names of the nodes that now store files for the cluster, separated by commas.
func (o observation) storingNodes() string {
	var names []string
	for _, m := range o.members {
		if m.State != ring.Gone && m.Share > 0 {
			names = append(names, m.Name)
		}
	}
	return strings.Join(names, ", ")
}

// list returns the incidents that this node remembers, newest first.
func (i *incidents) list() []api.Incident {
	i.mu.Lock()
	defer i.mu.Unlock()
	list := append([]api.Incident{}, i.entries...)
	slices.Reverse(list)
	return list
}
