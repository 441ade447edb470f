package setting

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

const (
	recordFile = "last-change.json" // in the data directory
	shownFor   = 24 * time.Hour     // how long the page tells the end of a change
)

// State says how far a change is.
type State string

const (
	Restarting State = "restarting"
	Done       State = "done"
	Failed     State = "failed" // the old value is in force
)

// Outcome tells the Server page whether a change has worked.
type Outcome struct {
	ID      string `json:"id"`
	State   State  `json:"state"`
	Problem string `json:"problem"`
}

// Record is the last change of a node. It is on the disk, so that the node can tell its end also after a crash.
type Record struct {
	Outcome
	Name   string    `json:"name"`
	Digest string    `json:"digest"` // of the new value, which may be a secret
	At     time.Time `json:"at"`
}

// NewRecord returns the record of a change that begins now.
func NewRecord(name, value string) Record {
	return Record{Outcome{ID: rand.Text(), State: Restarting}, name, digest(value), time.Now()}
}

func digest(value string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(value))) }

// LoadRecord returns the record of an earlier process, or the zero value. vars has the settings of this process.
func LoadRecord(dir string, vars map[string]string) (r Record) {
	b, err := os.ReadFile(filepath.Join(dir, recordFile))
	switch {
	case err != nil || json.Unmarshal(b, &r) != nil:
		return Record{}
	case r.Digest == digest(vars[r.Name]):
		r.State, r.Problem = Done, ""
	case r.State == Restarting:
		r.State, r.Problem, r.At = Failed, "TelePlay was stopped before the change was complete.", time.Now()
		_ = r.Save(dir) // otherwise the next start finds the same
	}
	return r
}

// Save writes the record into a data directory.
func (r Record) Save(dir string) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dir, recordFile), b)
}

// For returns the outcome if the change was a recent one of this setting, otherwise the zero value.
func (r Record) For(name string) Outcome {
	if r.Name != name || time.Since(r.At) > shownFor {
		return Outcome{}
	}
	return r.Outcome
}
