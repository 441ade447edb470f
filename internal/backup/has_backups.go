package backup

import (
	"context"
	"time"
)

// HasBackups reports whether the channel's pinned post lists at least one backup that exists, and when the newest
// one was made. It needs no key, and writes nothing.
func HasBackups(ctx context.Context, channel Channel) (has bool, newest time.Time, err error) {
	l, err := readPinnedList(ctx, channel)
	if err == nil {
		newest, err = newestCopyOf(ctx, channel, l)
	}
	return !newest.IsZero(), newest, err
}

// readPinnedList returns the pinned post if it is the list of any library, and otherwise the zero value.
func readPinnedList(ctx context.Context, channel Channel) (list, error) {
	pinned, err := channel.PinnedPost(ctx)
	if err != nil {
		return list{}, err
	}
	return readList(ctx, channel, pinned)
}

// readList returns the post with this id if it is a list, and otherwise the zero value.
func readList(ctx context.Context, channel Channel, id int32) (list, error) {
	posts, err := readByID(ctx, channel, []int32{id})
	if len(posts) == 0 {
		return list{}, err
	}
	return listOf(posts[0]), nil
}

// newestCopyOf returns when the newest copy in a list was made; zero = none of them exists.
func newestCopyOf(ctx context.Context, channel Channel, l list) (newest time.Time, err error) {
	posts, err := readByID(ctx, channel, l.copies)
	for _, p := range posts {
		if c, name := copyOf(p); name != "" && c.Made.After(newest) {
			newest = c.Made
		}
	}
	return newest, err
}
