package seekable

import (
	"strconv"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Key identifies the bytes of a file, for caches of what was read from them. The file's id does not, and neither does
// its first post: files are joined, and the owner of an attached channel can replace the file of any post.
type Key struct {
	posts string
	size  int64
}

// KeyOf returns the key of a file.
func KeyOf(f teleplay.File) Key {
	var posts []byte
	for _, s := range f.Posts() {
		posts = append(s.Key().Append(posts), ' ')
	}
	return Key{string(posts), f.Size}
}

// String returns the key as a text that can be stored.
func (k Key) String() string { return k.posts + strconv.FormatInt(k.size, 10) }
