package library_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// attachedCatalog has attached files. File n is in the channel -n.
type attachedCatalog struct{ library.Catalog }

func (attachedCatalog) File(_ context.Context, user, id int32) (teleplay.File, error) {
	return teleplay.File{ID: id, User: user, Address: posts.Address{Channel: -int64(id), Attached: true}}, nil
}

type willingMover struct{ library.Mover }

func (willingMover) SendAgain(context.Context, teleplay.File) error { return nil }

func TestWhichAttachedFilesAreSentAgain(t *testing.T) {
	lib := newLibrary(library.Options{Catalog: attachedCatalog{}, Services: library.Services{
		Mover: willingMover{},
		Whereabouts: func(context.Context) (whereabouts.Map, error) {
			return whereabouts.Map{Storage: posts.Storage{First: -1, Later: []int64{-2}}, Attached: map[int64]whereabouts.Refusal{
				-4: {Refuses: true, LostAt: time.Unix(1, 0)},
				-5: {Refuses: true, LostAt: time.Unix(1, 0), ForbidsSaving: true},
			}}, nil
		},
	}})
	for id, want := range map[int32]error{1: nil, 2: nil, 3: teleplay.ErrConflict, 4: nil, 5: teleplay.ErrConflict} {
		if err := lib.SendAgain(t.Context(), access.Viewer{Session: 1, Scope: teleplay.ScopeAll}, id); !errors.Is(err, want) {
			t.Errorf("file %d: got the error %v, want %v", id, err, want)
		}
	}
}

func TestChildrenAreNotToldOfALostChannel(t *testing.T) {
	lib := newLibrary(library.Options{Services: library.Services{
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
