package inventory

import (
	"encoding/json"
	"errors"
	"io/fs"
	"math"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// savedNode is another node that keeps chunks. Options.File has a list of them.
type savedNode struct {
	Member
	room
	AbsentSeconds int64          `json:"absent_seconds"`
	Kept          map[int]bucket `json:"kept"`
}

// load adds the nodes in Options.File as absent nodes. Without the file, this node may fetch again
// what absent nodes keep, but nothing is lost.
func (x *Index) load() {
	b, err := os.ReadFile(x.o.File)
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	var list []savedNode
	if err == nil {
		err = json.Unmarshal(b, &list)
	}
	for _, s := range list {
		err = errors.Join(err, checkBuckets(s.Kept))
	}
	if err != nil {
		x.o.Log.Warn("cannot read what the other nodes keep; asking those that are running", "file", x.o.File, "err", err)
		x.unsaved = true
		return
	}
	for _, s := range list {
		if x.find(s.ID) != nil {
			continue
		}
		n := x.add(s.Member)
		s.copyTo(&n.Node)
		n.HasInventory, n.Absent = true, time.Duration(min(max(s.AbsentSeconds, 0), math.MaxInt32))*time.Second
		for i, b := range s.Kept {
			n.chunks[i] = b
		}
	}
}

// save writes Options.File if it is out of date. The time for which nodes have been absent is a
// reason only if this node is stopping, so that an idle disk can sleep. It returns the size of what it wrote.
func (x *Index) save(stopping bool) int {
	x.mu.Lock()
	due := x.unsaved
	for _, n := range x.nodes {
		due = due || (stopping && !n.Present && n.chunks.hasKept())
	}
	x.unsaved = false
	x.mu.Unlock()
	if !due || x.o.File == "" {
		return 0
	}
	b, err := json.Marshal(x.savedNodes())
	if err == nil {
		err = atomicfile.Write(x.o.File, b)
	}
	if err != nil && !x.saveFailed {
		x.o.Log.Warn("cannot save what the other nodes keep, retrying", "file", x.o.File, "err", err)
	}
	x.saveFailed = err != nil
	x.mu.Lock()
	defer x.mu.Unlock()
	x.unsaved = x.unsaved || x.saveFailed
	return len(b)
}

func (x *Index) savedNodes() []savedNode {
	x.mu.RLock()
	defer x.mu.RUnlock()
	list := []savedNode{}
	for _, n := range x.nodes {
		if n == x.self {
			continue
		}
		if kept := n.chunks.kept(); len(kept) > 0 {
			list = append(list, savedNode{n.Member, room{n.Room, n.KeepSize, n.KeepSizeSet, n.Cache}, int64(n.now().Absent / time.Second), kept})
		}
	}
	return list
}
