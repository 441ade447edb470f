package access

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The last release has stored only the people whom administrators have allowed.
func TestFileWithOnlyTheJoinedPeople(t *testing.T) {
	c := New(Options{
		Settings: Settings{Secret: []byte("a secret"), Users: []int64{1}}, EndedSessionsFile: filepath.Join(t.TempDir(), "ended"), Now: time.Now,
	})
	check.OK(t, c.Keys().writeFile(c.joinedPath(), joinedAAD, []int64{2}))
	c.loadJoinedPeople()
	check.Equal(t, c.people(), teleplay.People{Users: []int64{1}, Joined: []int64{2}})
}
