package node_test

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// TestMostReadExtents: MostRead returns the extents sorted by how often they were read, the most
// read first. After 10 minutes without reads it returns none.
func TestMostReadExtents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, _, use := smallLRU()
		e, f := engine(t, new(source), use), file(6*mib)
		view := func(client string, span teleplay.Range) {
			r := e.View(client, f, span)
			defer r.Close()
			if n, err := r.WriteTo(io.Discard); n != span.Length || err != nil {
				t.Errorf("the viewer %s read %d bytes with the error %v, want the whole range", client, n, err)
			}
		}
		view("ada", whole(f))
		view("bob", rangeFrom(f, 4*mib))
		time.Sleep(4 * time.Minute)
		view("ada", teleplay.Range{Start: 5 * mib, Length: 1})
		// The viewer continues in the same chunk, so this does not count as another read of the
		// chunk.
		view("ada", teleplay.Range{Start: 5*mib + 1, Length: 1})
		time.Sleep(4 * time.Minute)
		first, second := teleplay.ChunkID{Message: 7}, teleplay.ChunkID{Message: 7, Index: 4}
		if diff := cmp.Diff([]node.ExtentReads{{Extent: second, Reads: 5}, {Extent: first, Reads: 4}}, e.MostRead()); diff != "" {
			t.Errorf("most read extents (-want +got)\n%s", diff)
		}
		if got := e.Holds([]teleplay.ChunkID{first, second, {Message: 7, Index: 8}}); !cmp.Equal(got, []bool{true, true, false}) {
			t.Errorf("Holds returned %v, want true only for the two extents of the film", got)
		}
		time.Sleep(10 * time.Minute)
		if list := e.MostRead(); len(list) > 0 {
			t.Errorf("10 minutes after the last read, MostRead still returns %+v", list)
		}
	})
}
