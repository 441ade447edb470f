package access

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func sealAndOpen(t rapid.TB, list []teleplay.Segment) string {
	keys := newKeyring([]byte("a secret of at least thirty-two bytes"))
	f := teleplay.File{ID: math.MaxInt32, Name: strings.Repeat("\n", 9) + strings.Repeat("ä", 123), Share: 7}.WithSegments(list)
	sealed, err := keys[0].sealTicket(New(Options{Library: -1001700000001}).newTicket(Viewer{}, f, f.Date))
	opened, ok := keys.openTicket(sealed)
	if err != nil || !ok {
		t.Fatalf("the ticket %q for %d posts: error %v, valid: %v", sealed, len(list), err, ok)
	}
	if diff := cmp.Diff(list, opened.file().Posts()); diff != "" {
		t.Errorf("the posts of the ticket (-want +got):\n%s", diff)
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

func TestTicketOfAVeryLargeFileHasOnlyTheNeededDocuments(t *testing.T) {
	list := []teleplay.Segment{{Message: 1, Document: 7, Size: 1}, attachedPost(9, 8, 1, 0)}
	want := slices.Clone(list)
	for len(list) <= maxPostsWithDocuments {
		number := int32(len(list))
		list, want = append(list, teleplay.Segment{Message: number, Document: 9, Size: 1}), append(want, teleplay.Segment{Message: number, Size: 1})
	}
	if diff := cmp.Diff(want, ticketPosts(teleplay.File{}.WithSegments(list))); diff != "" || list[2].Document != 9 {
		t.Errorf("the file has %v, and its ticket (-want +got):\n%s", list[2], diff)
	}
}

func attachedPost(message int32, document, size int64, attempt int) teleplay.Segment {
	const channel = -1_001_700_000_002
	key := posts.NewKey(channel, message, document, attempt)
	address := posts.Address{Channel: channel, Message: message, Tag: key.Tag, Attached: true}
	return teleplay.Segment{Message: key.Number, Document: document, Size: size, Address: address}
}

// nginx and Apache accept a request line of 8 KiB, of which the file's name takes up to 765 bytes.
func TestTicketsHaveTheirAddresses(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var list []teleplay.Segment
		for left := random.IntN(5); left >= 0; left-- {
			s := attachedPost(random.Int32(), int64(random.Uint64()), 1+random.Int64N(teleplay.MaxFileSize), random.IntN(2))
			switch kind := random.IntN(4); {
			case kind == 0:
				s.Message, s.Address = random.Int32(), posts.Address{Channel: -random.Int64(), Message: 5}
			case kind == 1 && left > 0:
				s.Message, s.Address = random.Int32(), posts.Address{}
			}
			list = append(list, s)
		}
		sealAndOpen(t, list)
	}
	var usual, scattered []teleplay.Segment
	for i := range int32(teleplay.MaxSegments) {
		usual = append(usual, attachedPost(400_000+3*i, random.Int64(), teleplay.SegmentSize, 0))
		scattered = append(scattered, attachedPost(1+i+i%2*1e6, random.Int64(), 1+int64(i%2)*1e9, 0))
	}
	if u, s := len(sealAndOpen(t, usual)), len(sealAndOpen(t, scattered)); u > 4800 || s > 7000 {
		t.Errorf("a ticket for 256 posts has %d bytes, and %d if they are scattered; want at most 4800 and 7000", u, s)
	}
}

func FuzzUnpackPosts(f *testing.F) {
	packed := appendPosts(nil, []teleplay.Segment{attachedPost(9, 1, 5, 0), attachedPost(3, -2, 1, 1)})
	f.Add(packed)
	f.Add(packed[:len(packed)-1])
	f.Add(appendPosts(nil, []teleplay.Segment{{Message: 9, Size: teleplay.SegmentSize}, {Message: 3, Size: 1}}))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, packed []byte) {
		if list, ok := unpackPosts(packed); ok {
			if again, ok := unpackPosts(appendPosts(nil, list)); !ok || len(list) == 0 || !slices.Equal(again, list) {
				t.Errorf("the posts %v become %v", list, again)
			}
		}
	})
}
