package access

import (
	"encoding/binary"
	"slices"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxPostsWithDocuments keeps the URL of a very large file short. A node asks the leader for that file's documents.
const maxPostsWithDocuments = 65

// ticketPosts returns the posts of a file as its ticket has them. A post with an address always keeps its document,
// because its key follows from that.
func ticketPosts(f teleplay.File) []teleplay.Segment {
	list := f.Posts()
	if len(list) > maxPostsWithDocuments {
		list = slices.Clone(list)
		for i := 1; i < len(list); i++ {
			if list[i].Address.IsZero() {
				list[i].Document = 0
			}
		}
	}
	return list
}

// postFields has a post's document, size, channel, message id, whether it is attached, and its number and tag.
// The last two are 0 if the post has its usualKey.
type postFields [7]int64

// usualKey returns the key that a post has unless its number was taken, or the post was moved. A post without
// an address has none.
func usualKey(s teleplay.Segment) posts.Key {
	if s.Address.IsZero() {
		return posts.Key{}
	}
	return posts.NewKey(s.Address.Channel, s.Address.Message, s.Document, 0)
}

func fieldsOf(s teleplay.Segment) postFields {
	key, attached := s.Key(), int64(0)
	if key == usualKey(s) {
		key = posts.Key{}
	}
	if s.Address.Attached {
		attached = 1
	}
	return postFields{s.Document, s.Size, s.Address.Channel, int64(s.Address.Message), attached, int64(key.Number), int64(key.Tag)}
}

func (f postFields) post() teleplay.Segment {
	s := teleplay.Segment{Document: f[0], Size: f[1], Address: posts.Address{Channel: f[2], Message: int32(f[3]), Attached: f[4] != 0}}
	key := posts.Key{Number: int32(f[5]), Tag: uint16(f[6])}
	if key == (posts.Key{}) {
		key = usualKey(s)
	}
	s.Message, s.Address.Tag = key.Number, key.Tag
	return s
}

// appendPosts packs the posts of a ticket. Each begins with a byte that has one bit for each field that differs from
// the post before. These differences follow as varints. That is about 12 bytes for most posts, so a URL with 256 of them
// fits into the 8 KiB that proxies allow.
func appendPosts(b []byte, list []teleplay.Segment) []byte {
	var before postFields
	for _, s := range list {
		fields, start := fieldsOf(s), len(b)
		b = append(b, 0)
		for i := range fields {
			if fields[i] != before[i] {
				b[start] |= 1 << i
				b = binary.AppendVarint(b, fields[i]-before[i])
			}
		}
		before = fields
	}
	return b
}

// unpackPosts returns the posts that appendPosts has packed. ok is false if no file can have them.
func unpackPosts(b []byte) (list []teleplay.Segment, ok bool) {
	var fields postFields
	for len(b) > 0 && len(list) <= teleplay.MaxSegments {
		changed := b[0]
		b = b[1:]
		for i := range fields {
			if changed&(1<<i) == 0 {
				continue
			}
			difference, n := binary.Varint(b)
			if n <= 0 {
				return nil, false
			}
			fields[i], b = fields[i]+difference, b[n:]
		}
		list = append(list, fields.post())
	}
	if len(list) == 1 {
		return list, list[0].Address.IsZero() || list[0].Key().Valid()
	}
	return list, teleplay.CheckSegments(list) == nil
}
