package library_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// subtitledCatalog gives each file the subtitle file 3.
type subtitledCatalog struct{ ownersCatalog }

func (subtitledCatalog) Subtitles(context.Context, int32, int32) ([]teleplay.File, error) {
	return []teleplay.File{{ID: 3}}, nil
}

func TestFilesOfALostChannelAreListedButNotSent(t *testing.T) {
	ctx, lost := t.Context(), teleplay.Fail(teleplay.ErrUnavailable, "channel_unavailable", "")
	ticket := access.Viewer{Ticket: &teleplay.File{ID: 1, Date: time.Unix(1, 0), Address: posts.Address{Attached: true}}}
	lib := newLibrary(library.Options{Catalog: subtitledCatalog{}, Services: library.Services{
		Available: func(context.Context, teleplay.File) error { return lost },
		Opened:    func(context.Context, teleplay.File) { t.Error("a file that cannot be read counts as opened") },
	}})
	person := access.Viewer{Session: 1}
	if _, err := lib.File(ctx, person, 1); err != nil {
		t.Errorf("the file's details gave the error %v", err)
	}
	errs := map[string]error{}
	_, errs["login"] = lib.FileToSend(ctx, person, 1)
	_, errs["ticket"] = lib.FileToSend(ctx, ticket, 1)
	_, errs["subtitles of a link"] = lib.SubtitleFile(ctx, access.Viewer{Link: &teleplay.Link{File: 1}}, 3)
	_, errs["archive"] = lib.View(person).WithSubtitles(ctx, []int32{1})
	for way, err := range errs {
		if !errors.Is(err, lost) {
			t.Errorf("%s: got the error %v, want %v", way, err, lost)
		}
	}

	lost.Code = "catalog_down"
	if _, err := lib.FileToSend(ctx, ticket, 1); err != nil {
		t.Errorf("without the catalog, a ticket gave the error %v", err)
	}
}
