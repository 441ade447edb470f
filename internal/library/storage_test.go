package library_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type willingMover struct{ library.Mover }

func (willingMover) SendAgain(context.Context, teleplay.File) error { return nil }

func TestWhichAttachedFilesAreSentAgain(t *testing.T) {
	o := newOwner(t)
	o.Scope = teleplay.ScopeAll
	check.OK(t, o.db.Bind(t.Context(), 1, -1, nil))
	files := map[int64]teleplay.File{}
	for channel := int64(-1); channel >= -5; channel-- {
		files[channel] = dbtest.Attach(t, o.db, o.add(teleplay.File{}), channel)
	}
	dbtest.AddStorageChannel(t, o.db, -2)
	dbtest.LoseChannel(t, o.db, -4, false)
	dbtest.LoseChannel(t, o.db, -5, true)
	lib := newLibrary(library.Options{Catalog: o.db, Services: library.Services{Mover: willingMover{}}})
	for channel, want := range map[int64]error{-1: nil, -2: nil, -3: teleplay.ErrConflict, -4: nil, -5: teleplay.ErrConflict} {
		if err := lib.SendAgain(t.Context(), o.Viewer, files[channel].ID); !errors.Is(err, want) {
			t.Errorf("channel %d: got the error %v, want %v", channel, err, want)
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
