package access

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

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
		if sealed := sealAndOpen(t, list); !strings.HasPrefix(sealed, "tpt5.") {
			t.Fatalf("older nodes would accept the ticket %s for %v", sealed, list)
		}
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
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, packed []byte) {
		if list, ok := unpackPosts(packed); ok {
			if again, ok := unpackPosts(appendPosts(nil, list)); !ok || len(list) == 0 || !slices.Equal(again, list) {
				t.Errorf("the posts %v become %v", list, again)
			}
		}
	})
}
