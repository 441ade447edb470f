package library_test

import (
	"context"
	"testing"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestFilesOfALostChannelAreListedButNotSent(t *testing.T) {
	ctx, o := t.Context(), newOwner(t)
	film := dbtest.Attach(t, o.db, o.add(teleplay.File{}), -1001)
	subtitles := dbtest.Attach(t, o.db, o.add(teleplay.File{Name: "Film.srt", Kind: teleplay.Document}), -1001)
	dbtest.LoseChannel(t, o.db, -1001, false)
	lib := newLibrary(library.Options{Catalog: o.db, Services: library.Services{
		Opened: func(context.Context, teleplay.File) { t.Error("a file that cannot be read counts as opened") },
	}})
	if _, err := lib.File(ctx, o.Viewer, film.ID); err != nil {
		t.Errorf("the file's details gave the error %v", err)
	}
	ticket, errs := access.Viewer{Ticket: &film}, map[string]error{}
	_, errs["login"] = lib.FileToSend(ctx, o.Viewer, film.ID)
	_, errs["ticket"] = lib.FileToSend(ctx, ticket, film.ID)
	_, errs["subtitles of a link"] = lib.SubtitleFile(ctx, access.Viewer{User: o.User, Link: &teleplay.Link{File: film.ID}}, subtitles.ID)
	_, errs["archive"] = lib.View(o.Viewer).WithSubtitles(ctx, []int32{film.ID})
	for way, err := range errs {
		t.Run(way, func(t *testing.T) { check.Error(t, err, teleplay.ErrUnavailable, "channel_unavailable") })
	}

	dbtest.Fail(t, o.db, "read which channels give their files", dbtest.ErrDown)
	if _, err := lib.FileToSend(ctx, ticket, film.ID); err != nil {
		t.Errorf("without the catalog, a ticket gave the error %v", err)
	}
}
