package postcheck

import (
	"context"
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// emptyStorage is a storage channel without posts, and a catalog. It records their calls.
type emptyStorage struct {
	Catalog
	calls string
}

func (s *emptyStorage) Posts(_ context.Context, ids []int32) ([]teleplay.Post, error) {
	s.calls += fmt.Sprint("read ", ids)
	return nil, nil
}

func (s *emptyStorage) MarkMissing(_ context.Context, ids []int32, found []teleplay.Post) error {
	s.calls += fmt.Sprint(", mark ", ids, " but ", found[0].Message)
	return nil
}

func TestExpiringPostsOfALaterStorageChannelAreKept(t *testing.T) {
	var kept []int32
	c := NewChecker(nil, nil, nil)
	c.KeepExpiring = func(_ context.Context, ids []int32) error { kept = ids; return nil }
	err := c.keepExpiring(t.Context(), []teleplay.Post{{Update: teleplay.Update{Message: -1}, Expires: true}, {Update: teleplay.Update{Message: -2}}})
	if err != nil || fmt.Sprint(kept) != "[-1]" {
		t.Errorf("the posts %v are kept (%v), want -1", kept, err)
	}
}

// The post −1 exists, −2 is in a lost channel, and −3 belongs to no file.
func TestPostsAreReadInTheirOwnChannels(t *testing.T) {
	storage := &emptyStorage{}
	c := NewChecker(storage, storage, nil)
	c.Addressed.Addresses = func(context.Context, []int32) (map[int32]posts.Address, error) {
		return map[int32]posts.Address{-1: {Channel: 1, Message: 57}, -2: {Channel: 2, Message: 58}}, nil
	}
	c.Addressed.Posts = func(_ context.Context, channel int64, ids []int32) ([]teleplay.Post, int32, error) {
		if channel == 2 {
			return nil, 0, attach.ErrNoAccess
		}
		return []teleplay.Post{{Update: teleplay.Update{Message: ids[0]}}}, 0, nil
	}
	const want = "read [57], mark [57 -1] but -1"
	if err := c.check(t.Context(), []int32{57, -1, -2, -3}); err != nil || storage.calls != want {
		t.Errorf("the calls are %q (%v), want %q", storage.calls, err, want)
	}
	l := newLibrary(0)
	if NewRounds(c, l).Confirm(t.Context(), []int32{-2}) == nil {
		t.Error("a post of a lost channel is confirmed, so its last copy would be released")
	}
	l.missing[-2] = true
	if err := NewRounds(c, l).Confirm(t.Context(), []int32{-2}); err != nil {
		t.Errorf("a missing post of a lost channel holds up the releases: %v", err)
	}
}
