package homecopy

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
)

// request is what a follower sends. With Read the answer is a piece of that copy, and otherwise an offer.
type request struct {
	Node   string `json:"node,omitempty"` // the follower's name
	Has    string `json:"has,omitempty"`  // the copy of the last offer, if the follower has it
	Read   string `json:"read,omitempty"`
	Offset int64  `json:"offset,omitempty"`
}

// offer describes the leader's newest copy.
type offer struct {
	Name       string   `json:"name"` // "" = there is none
	Size       int64    `json:"size"`
	FormerKeys []string `json:"former_keys,omitempty"` // only their public names
}

// pieceSize is small enough for the time limit of a call, also on a slow line between two sites.
const pieceSize = 512 << 10

// reportLife is how long a silent follower still counts as having a copy.
const reportLife = time.Minute

type report struct {
	request
	at time.Time
}

// Leader offers the newest copy to the other nodes.
type Leader struct {
	Dir   Dir
	Node  string                                              // the name of this node
	State func(context.Context) (teleplay.BackupState, error) // fails while this node does not lead

	mu      sync.Mutex
	reports map[[32]byte]report
}

var errRequest = teleplay.Fail(teleplay.ErrInvalid, "", "The body must be a request for a backup.")

// Handle answers a call of a Follower.
func (l *Leader) Handle(ctx context.Context, from [32]byte, body []byte) ([]byte, error) {
	var r request
	if json.Unmarshal(body, &r) != nil {
		return nil, errRequest
	}
	if r.Read != "" {
		return l.piece(r.Read, r.Offset)
	}
	state, err := l.State(ctx)
	if err != nil {
		return nil, err
	}
	l.note(from, r)
	o := offer{Name: l.Dir.Newest(KeyName(state.Secret)).Name, FormerKeys: state.FormerKeys}
	if o.Name != "" {
		info, err := os.Stat(l.Dir.Path(o.Name))
		if err != nil {
			return nil, err
		}
		o.Size = info.Size()
	}
	return json.Marshal(o)
}

func (l *Leader) piece(name string, offset int64) ([]byte, error) {
	if _, ok := parseName(name); !ok || offset < 0 {
		return nil, errRequest
	}
	f, err := os.Open(l.Dir.Path(name))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.NewSectionReader(f, offset, pieceSize))
}

func (l *Leader) note(from [32]byte, r request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.reports == nil {
		l.reports = map[[32]byte]report{}
	}
	maps.DeleteFunc(l.reports, func(_ [32]byte, r report) bool { return time.Since(r.at) > reportLife })
	l.reports[from] = report{r, time.Now()}
}

// Nodes returns the sorted names of the running nodes that have the library's newest backup.
func (l *Leader) Nodes(state teleplay.BackupState) []string {
	newest := l.Dir.Newest(KeyName(state.Secret))
	if newest.Name == "" || newest.Made.Before(state.Made.Truncate(time.Millisecond)) {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	nodes := []string{l.Node}
	for _, r := range l.reports {
		if r.Has == newest.Name && time.Since(r.at) <= reportLife {
			nodes = append(nodes, r.Node)
		}
	}
	slices.Sort(nodes)
	return nodes
}
