package access

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

// The library 0 stands for an older node.
func TestTicketsHoldOnlyInTheirLibrary(t *testing.T) {
	node := func(library int64) *Checker {
		c := New(Options{Library: library, Settings: Settings{Secret: []byte("a secret")}, Now: time.Now})
		c.ended.loaded = true
		return c
	}
	f := teleplay.File{ID: 1, Message: 2, Size: 3}
	for library, valid := range map[int64]bool{-1001: true, 0: true, -1002: false} {
		ticket, _, _ := node(library).NewTicket(Viewer{}, f, 0)
		if _, err := node(-1001).ByTicket(t.Context(), nil, ticket, f.ID); (err == nil) != valid || !strings.HasPrefix(ticket, "tpt1.") {
			t.Errorf("the ticket %s of library %d: error %v", ticket, library, err)
		}
		grant, _ := node(library).Grants.New(Viewer{}, f, "")
		if _, err := node(-1001).Grants.Add(t.Context(), RequestHash{}, grant); (err == nil) != valid {
			t.Errorf("a grant of library %d: error %v", library, err)
		}
	}
}
