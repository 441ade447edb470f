package playing

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// startedStream names its start once.
type startedStream struct{ start *Start }

func (s *startedStream) TakeSupply() (supply Supply) {
	supply.Start, s.start = s.start, nil
	return supply
}

func TestStartsOfAllNodes(t *testing.T) {
	onTwoNodes(t, "only the last ones of one person and file", "", func(n *twoNodes) {
		for offset := range int64(maxStarts + 2) {
			n.Add(player, film, "", &startedStream{&Start{offset, Disk, time.Now()}})()
		}
		pass(2)
		stranger, otherFile := Key{Who: Who{User: 9}, File: film.ID}, Key{Who: player.Who, File: 99}
		for _, key := range []Key{player, stranger, otherFile} { // no sample has seen these
			defer n.other.Add(key, film, "", &startedStream{&Start{500, Telegram, time.Now()}})()
		}
		starts := n.Starts(n.t.Context(), UserFile{player.User, film.ID})
		if len(starts) != maxStarts+1 {
			n.t.Fatalf("the starts are %+v, want %d", starts, maxStarts+1)
		}
		first, last := starts[0], starts[maxStarts]
		check.Equal(n.t, []any{first.Offset, first.From, first.NodeName, first.Age}, []any{int64(2), Disk, "nas", int64(2000)})
		check.Equal(n.t, []any{last.Offset, last.From, last.NodeName, last.Age}, []any{int64(500), Telegram, "pi", int64(0)})
	})
}
