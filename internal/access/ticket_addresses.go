package access

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// HasAddresses reports whether any post of a file has an address. Older nodes cannot read a ticket for such a file.
func HasAddresses(f teleplay.File) bool {
	return slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool { return !s.Address.IsZero() })
}

// These are the flags of a packed post.
const (
	packedAttached = 1 << iota
	packedKey      // the key is not the usualKey, and so is packed too
)

// usualKey returns the key that a post has unless its number was taken, or the post was moved.
func usualKey(s teleplay.Segment) posts.Key {
	return posts.NewKey(s.Address.Channel, s.Address.Message, s.Document, 0)
}

// appendPosts packs the posts of a ticket with their addresses. Each has its document in 8 bytes, and then varints: its
// flags, how its size, channel and message id differ from those of the post before, and perhaps the same for its number
// and its tag. That is 12 bytes for most posts, so a URL with 256 of them fits into the 8 KiB that proxies allow.
func appendPosts(b []byte, list []teleplay.Segment) []byte {
	var before teleplay.Segment
	for _, s := range list {
		var flags int64
		differences := []int64{s.Size - before.Size, s.Address.Channel - before.Address.Channel, int64(s.Address.Message - before.Address.Message)}
		if s.Address.Attached {
			flags |= packedAttached
		}
		if s.Key() != usualKey(s) {
			flags |= packedKey
			differences = append(differences, int64(s.Message-before.Message), int64(s.Address.Tag-before.Address.Tag))
		}
		b = binary.AppendVarint(binary.BigEndian.AppendUint64(b, uint64(s.Document)), flags)
		for _, difference := range differences {
			b = binary.AppendVarint(b, difference)
		}
		before = s
	}
	return b
}

// unpackPosts returns the posts that appendPosts has packed. ok is false if no file can have them.
func unpackPosts(b []byte) (list []teleplay.Segment, ok bool) {
	r := bytes.NewReader(b)
	var err error
	next := func() (n int64) {
		if err == nil {
			n, err = binary.ReadVarint(r)
		}
		return n
	}
	var s teleplay.Segment
	for err == nil && r.Len() > 0 && len(list) <= teleplay.MaxSegments {
		err = binary.Read(r, binary.BigEndian, &s.Document)
		flags := next()
		s.Size += next()
		s.Address.Channel += next()
		s.Address.Message += int32(next())
		s.Address.Attached = flags&packedAttached != 0
		if flags&packedKey != 0 {
			s.Message += int32(next())
			s.Address.Tag += uint16(next())
		} else {
			key := usualKey(s)
			s.Message, s.Address.Tag = key.Number, key.Tag
		}
		list = append(list, s)
	}
	return list, err == nil && (len(list) == 1 && s.Key().Valid() || teleplay.CheckSegments(list) == nil)
}
