package config

import (
	"os"
	"strings"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// lastLeaderFile has a LastLeader: its id, a space and its name.
const lastLeaderFile = "last-leader"

// LastLeader is the other node that has led most recently. It is zero if that is unknown, or if this node has led since.
type LastLeader struct{ ID, Name string }

// ReadLastLeader returns what SaveLastLeader has stored, or the zero value.
func (s *Settings) ReadLastLeader() LastLeader {
	text, _ := os.ReadFile(s.inDataDir(lastLeaderFile)) // only an error message needs it
	id, name, _ := strings.Cut(string(text), " ")
	return LastLeader{ID: id, Name: name}
}

func (s *Settings) SaveLastLeader(l LastLeader) error {
	return atomicfile.Write(s.inDataDir(lastLeaderFile), []byte(l.ID+" "+l.Name))
}
