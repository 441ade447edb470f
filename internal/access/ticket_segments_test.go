package access

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/teleplay/teleplay"
)

func sealAndOpen(t rapid.TB, segments []teleplay.Segment) string {
	keys := newKeyring([]byte("a secret of at least thirty-two bytes"))
	f := teleplay.File{ID: math.MaxInt32, Name: strings.Repeat("\n", 9) + strings.Repeat("ä", 123), Share: 7}.WithSegments(segments)
	sealed, err := keys[0].sealTicket(sharedTicketPrefix, New(Options{Library: -1001700000001}).newTicket(Viewer{}, f, f.Date))
	opened, ok := keys.openTicket(sealed)
	if err != nil || !ok || strings.HasPrefix(sealed, "tpt3.") != (len(segments) > 1 && !HasAddresses(f)) {
		t.Fatalf("the ticket %q for %d segments: error %v, valid: %v", sealed, len(segments), err, ok)
	}
	if diff := cmp.Diff(segments, opened.file().Posts()); diff != "" {
		t.Errorf("the segments of the ticket (-want +got):\n%s", diff)
	}
	if _, ok := keys.openTicket("tpt1" + sealed[4:]); ok {
		t.Errorf("the ticket is valid with the prefix of older nodes")
	}
	return sealed
}

// nginx and Apache accept a request line of 8 KiB, which may also have the file's name.
func TestTicketsHaveTheirSegments(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var segments []teleplay.Segment
		for _, message := range rapid.SliceOfNDistinct(rapid.Int32Min(1), 1, 32, rapid.ID).Draw(t, "messages") {
			segments = append(segments, teleplay.Segment{Message: message, Size: rapid.Int64Range(1, teleplay.MaxFileSize).Draw(t, "size")})
		}
		for i := range segments {
			segments[i].Document = rapid.Int64().Draw(t, "document")
		}
		sealAndOpen(t, segments)
	})
	var usual, worst []teleplay.Segment
	for i := range int32(teleplay.MaxSegments) {
		usual = append(usual, teleplay.Segment{Message: 400_000 + 3*i, Size: teleplay.SegmentSize})
		worst = append(worst, teleplay.Segment{Message: 1 + i + i%2*2e9, Size: 1 + int64(i%2)*1e9})
	}
	if u, w := len(sealAndOpen(t, usual)), len(sealAndOpen(t, worst)); u > 1500 || w > 4500 {
		t.Errorf("a ticket for 256 segments has %d bytes, and %d at worst; want at most 1500 and 4500", u, w)
	}
}

func FuzzUnpackSegments(f *testing.F) {
	f.Add(appendSegments(nil, []teleplay.Segment{{Message: 9, Size: teleplay.SegmentSize}, {Message: 3, Size: 1}}))
	f.Add([]byte{2, 2, 2})
	f.Fuzz(func(t *testing.T, packed []byte) {
		if segments, ok := unpackSegments(packed); ok {
			if again, ok := unpackSegments(appendSegments(nil, segments)); !ok || !slices.Equal(again, segments) {
				t.Errorf("the segments %v become %v", segments, again)
			}
		}
	})
}
