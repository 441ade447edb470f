package library_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/posts"
)

// missingCatalog has missing attached files. File n is in the channel -n.
type missingCatalog struct{ library.Catalog }

func (missingCatalog) File(_ context.Context, user, id int32) (teleplay.File, error) {
	return teleplay.File{ID: id, User: user, Missing: time.Unix(1, 0), Address: posts.Address{Channel: -int64(id), Attached: true}}, nil
}

type willingMover struct{ library.Mover }

func (willingMover) SendAgain(context.Context, teleplay.File) error { return nil }

func TestOnlyAttachedFilesOfStorageChannelsAreSentAgain(t *testing.T) {
	lib := library.New(library.Options{Catalog: missingCatalog{}, Services: library.Services{
		Mover:   willingMover{},
		Storage: func(context.Context) (posts.Storage, error) { return posts.Storage{First: -1, Later: []int64{-2}}, nil },
	}})
	for id, want := range map[int32]error{1: nil, 2: nil, 3: teleplay.ErrConflict} {
		if err := lib.SendAgain(t.Context(), access.Viewer{Session: 1, Scope: teleplay.ScopeAll}, id); !errors.Is(err, want) {
			t.Errorf("file %d: got the error %v, want %v", id, err, want)
		}
	}
}

func TestChildrenAreNotToldOfALostChannel(t *testing.T) {
	lib := library.New(library.Options{Services: library.Services{
		ChannelRefused: func() (time.Time, bool) { return time.Unix(1, 0), true },
	}})
	for _, child := range []bool{false, true} {
		var v access.Viewer
		v.Child = child
		if got := lib.ChannelLost(v); got == child {
			t.Errorf("child = %v: told = %v", child, got)
		}
	}
}
