package alerts

import (
	"maps"
	"slices"
	"strings"
	"time"
)

const (
	// A problem begins or ends after lastingLooks in a row, which are five minutes. Those that have nearlyLooks then join its message.
	lastingLooks, nearlyLooks = 10, 7
	// A problem that returns is told only when it has lasted twice as long as ever before, within these limits.
	minPatience, maxPatience = time.Hour, 3 * 24 * time.Hour
	// rememberFor is more than a week, for a machine that is off each weekend.
	rememberFor = 8 * 24 * time.Hour
)

// SilentText describes a node that does not answer.
const SilentText = "The node does not answer. Check that it runs, and its VPN if it has one."

// silentKey and the id of such a node are the key of its problem.
const silentKey = "silent node "

// State lets the next leader continue without repeating a message. The catalog stores it as JSON.
type State struct {
	// Nodes has the names of the nodes that should run, by id. Gossip forgets a dead node after ten minutes, or at a restart.
	Nodes    map[string]string `json:"nodes"`
	Problems map[string]Record `json:"problems"` // by key
}

// Record is a problem that lasts, or has ended within rememberFor.
type Record struct {
	Text     string        `json:"text"`
	Nodes    []string      `json:"nodes"` // ids of those that had it last
	Lasts    bool          `json:"lasts"`
	Since    time.Time     `json:"since"`
	Expires  time.Time     `json:"expires"` // zero while a node has it
	Told     bool          `json:"told"`
	Patience time.Duration `json:"patience"` // how long it must last to be told
}

// streaks says, by key, in how many looks in a row a problem was present (above 0) or absent (below 0).
type streaks map[string]int

// update takes a look, and returns what must be told now.
func (s State) update(look Look, counts streaks, now time.Time) News {
	s.updateNodes(look)
	present := map[string][]Problem{}
	for _, p := range look.Problems {
		present[p.Key] = append(present[p.Key], p)
	}
	for id := range s.Nodes {
		if !look.answers(id) {
			present[silentKey+id] = []Problem{{Node: id, Text: SilentText}}
		}
	}
	s.count(look, present, counts)
	s.forget(counts, now)
	if s.clone().settle(look, present, counts, lastingLooks, now).IsEmpty() {
		return s.settle(look, present, counts, lastingLooks, now)
	}
	return s.settle(look, present, counts, nearlyLooks, now)
}

func (l Look) answers(node string) bool {
	_, ok := l.Answering[node]
	return ok
}

func (s State) updateNodes(look Look) {
	for id, name := range look.Answering {
		if _, known := s.Nodes[id]; !known { // a machine that was installed again has a new id
			maps.DeleteFunc(s.Nodes, func(old, oldName string) bool { return oldName == name && !look.answers(old) })
		}
		if id != "" { // a node that runs alone has none
			s.Nodes[id] = name
		}
	}
	for _, id := range look.Left {
		delete(s.Nodes, id)
	}
}

// count counts a problem as absent only if a node that had it says so.
func (s State) count(look Look, present map[string][]Problem, counts streaks) {
	before := maps.Clone(counts)
	clear(counts)
	for key, r := range s.Problems {
		isHidden := look.Partial && !strings.HasPrefix(key, silentKey)
		if r.Lasts && !isHidden && slices.ContainsFunc(r.Nodes, look.answers) {
			counts[key] = min(before[key], 0) - 1
		}
	}
	for key := range present {
		counts[key] = max(before[key], 0) + 1
	}
}

// forget drops old problems, and those of nodes that have left. A node that only restarts must not lose its alarms.
func (s State) forget(counts streaks, now time.Time) {
	isExpected := func(id string) bool { _, ok := s.Nodes[id]; return ok }
	for key, r := range s.Problems {
		switch {
		case counts[key] != 0, r.Lasts && slices.ContainsFunc(r.Nodes, isExpected):
		case r.Lasts && strings.HasPrefix(key, silentKey):
			s.Problems[key] = r.ended(now)
		case r.Expires.IsZero():
			r.Expires = now.Add(rememberFor)
			s.Problems[key] = r
		case now.After(r.Expires):
			delete(s.Problems, key)
		}
	}
}

// settle begins and ends the problems whose streaks have this many looks.
func (s State) settle(look Look, present map[string][]Problem, counts streaks, looks int, now time.Time) (news News) {
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		r, list := s.Problems[key], present[key]
		switch {
		case counts[key] <= -looks:
			if r.Told {
				news.Ended = append(news.Ended, Item{namesOf(r.Nodes, look.Answering), r.Text})
			}
			s.Problems[key] = r.ended(now)
		case counts[key] >= looks, len(list) > 0 && list[0].Told:
			r = r.seen(list, now)
			if !r.Told && now.Sub(r.Since) >= r.Patience {
				r.Told, r.Text = true, list[0].Text
				news.Begun = append(news.Begun, Item{namesOf(r.Nodes, s.Nodes), r.Text})
			}
			s.Problems[key] = r
		}
	}
	return news
}

func (r Record) seen(list []Problem, now time.Time) Record {
	if !r.Lasts {
		r.Lasts, r.Since, r.Text = true, now, list[0].Text
	}
	r.Nodes, r.Expires, r.Told = nil, time.Time{}, r.Told || (list[0].Told && now.Sub(r.Since) >= r.Patience)
	for _, p := range list {
		r.Nodes = append(r.Nodes, p.Node)
	}
	slices.Sort(r.Nodes)
	return r
}

func (r Record) ended(now time.Time) Record {
	return Record{Expires: now.Add(rememberFor), Patience: min(max(r.Patience, 2*now.Sub(r.Since), minPatience), maxPatience)}
}

// namesOf leaves out the name of a node that runs alone.
func namesOf(ids []string, names map[string]string) (list []string) {
	for _, id := range ids {
		if name, ok := names[id]; ok && id != "" {
			list = append(list, name)
		}
	}
	slices.Sort(list)
	return list
}
