package homecopy

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// request is what a follower sends. With Read the answer is a piece of that copy, and otherwise an offer.
type request struct {
	Node   string   `json:"node,omitempty"` // the follower's name
	Has    string   `json:"has,omitempty"`  // the copy of the last offer, if the follower has it
	All    []string `json:"all,omitempty"`  // all copies that the follower has
	Read   string   `json:"read,omitempty"`
	Offset int64    `json:"offset,omitempty"`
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

// Leader offers the newest copy to the other nodes.
type Leader struct {
	Dir   Dir
	Node  string                                              // the name of this node
	State func(context.Context) (teleplay.BackupState, error) // fails while this node does not lead

	reports recent.Map[[32]byte, request] // the last request of each follower
}

var errRequest = teleplay.Fail(teleplay.ErrInvalid, "", "The body must be a request for a backup.")

// Handle answers a call of a Follower.
func (l *Leader) Handle(ctx context.Context, from [32]byte, body []byte) ([]byte, error) {
	var r request
	if json.Unmarshal(body, &r) != nil {
		return nil, errRequest
	}
	if r.Read != "" {
		return l.Dir.piece(r.Read, r.Offset)
	}
	state, err := l.State(ctx)
	if err != nil {
		return nil, err
	}
	l.reports.PutFor(from, r, reportLife)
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

// HandleRead answers a call of Leader.Collect.
func (d Dir) HandleRead(body []byte) ([]byte, error) {
	var r request
	if json.Unmarshal(body, &r) != nil {
		return nil, errRequest
	}
	return d.piece(r.Read, r.Offset)
}

func (d Dir) piece(name string, offset int64) ([]byte, error) {
	if _, ok := parseName(name); !ok || offset < 0 {
		return nil, errRequest
	}
	f, err := system.Open(d.Path(name))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.NewSectionReader(f, offset, pieceSize))
}

// Nodes returns the sorted names of the running nodes that have the library's newest backup.
func (l *Leader) Nodes(state teleplay.BackupState) []string {
	newest := l.Dir.Newest(KeyName(state.Secret))
	if newest.Name == "" || newest.Made.Before(state.Made.Truncate(time.Millisecond)) {
		return nil
	}
	nodes := []string{l.Node}
	for _, r := range l.reports.All() {
		if r.Has == newest.Name {
			nodes = append(nodes, r.Node)
		}
	}
	slices.Sort(nodes)
	return nodes
}
