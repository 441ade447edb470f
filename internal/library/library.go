// Package library decides what a viewer may list, open and change, for every protocol. Package access says who
// the viewer is, and the catalog which files a user sees.
//
// Streams opens the bytes of files on every node. Everything else needs the catalog and is in Library.
package library

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configure the Library.
type Options struct {
	Catalog  *catalog.DB
	Access   *access.Checker
	Streams  *Streams
	LinkLife time.Duration // how long a public link is valid if its creator chooses no time
	Now      func() time.Time
	Services
}

// Library is the catalog as viewers get it. Only the leader has it. Its own methods serve every viewer, also
// one with a ticket or a public link; View and Editor are for those who are logged in.
type Library struct {
	o          Options
	unprepared *Library
	listings   limits.Slots
	looks      *looks
	tracks     map[watchedFilm][]teleplay.File // see WithTracksOf
}

// New returns a Library.
func New(o Options) *Library {
	if o.Now == nil {
		o.Now = time.Now
	}
	listings, looks := make(limits.Slots, maxListings), &looks{}
	l := &Library{o, &Library{o, nil, listings, looks, nil}, listings, looks, nil}
	l.unprepared.o.PrepareNext, l.unprepared.unprepared = func([]int32) {}, l.unprepared
	return l
}

// Unprepared returns the library for apps that scan it whole. Its lists prepare no files, so they never read from Telegram.
func (l *Library) Unprepared() *Library { return l.unprepared }

// File returns a file that the viewer may open.
func (l *Library) File(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	switch {
	case v.Ticket != nil && id != v.Ticket.ID, v.Link != nil && v.Link.Folder == 0 && id != v.Link.File:
		return teleplay.File{}, teleplay.ErrNotFound
	case v.Link != nil && v.Link.Folder != 0:
		return l.o.Catalog.FileIn(ctx, v.User.ID, v.Link.Folder, id)
	case seesOnlyFilms(v):
		return l.fileOfFilm(ctx, v, id)
	}
	return l.o.Catalog.File(ctx, v.Watcher(), id)
}

// FileToSend does what File does, and completes the date and the size of an imported file. The file of a ticket needs no
// catalog, so l may then be nil. Otherwise it also fails while the file's attached channel is lost or protected.
func (l *Library) FileToSend(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	return l.fileToSend(ctx, v, id, true)
}

// FileForHeaders does what FileToSend does, for a response without the file's bytes. The file does not count as opened.
func (l *Library) FileForHeaders(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	return l.fileToSend(ctx, v, id, false)
}

func (l *Library) fileToSend(ctx context.Context, v access.Viewer, id int32, opens bool) (teleplay.File, error) {
	// If the ticket has no date, because the file was imported, the library may know the date by now.
	if t := v.Ticket; t != nil && t.ID == id && (l == nil || !t.Date.IsZero()) {
		if l == nil {
			return *t, nil
		}
		return *t, l.availableToTicket(ctx, *t)
	}
	f, err := l.File(ctx, v, id)
	if errors.Is(err, teleplay.ErrNotFound) && l.o.Access.HasJustRead(v, id) {
		f, err = l.replacedFilm(ctx, v, id, err)
	}
	if err != nil {
		return f, err
	}
	if err = l.o.Catalog.Channels.Available(ctx, f); err == nil && opens {
		l.o.Opened(ctx, f)
	}
	return l.withDate(ctx, f), err
}

// replacedFilm returns a film that was replaced while the viewer played it, so that players without a ticket can still seek.
// For other files it fails with notFound.
func (l *Library) replacedFilm(ctx context.Context, v access.Viewer, id int32, notFound error) (teleplay.File, error) {
	f, err := l.o.Catalog.ReplacedFile(ctx, v.Watcher(), id)
	if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
		return teleplay.File{}, err
	}
	if err != nil || f.Kind != teleplay.Video || (seesOnlyFilms(v) && !isOfFilm(f)) || l.o.Access.CheckAgain(ctx, v, f) != nil {
		return teleplay.File{}, notFound
	}
	return f, nil
}

// ticketCheckWait is how long a request with a ticket waits for the catalog.
const ticketCheckWait = time.Second

// availableToTicket fails if the attached channel of a file is lost or protected. It ignores a catalog that does not answer, so that films continue.
func (l *Library) availableToTicket(ctx context.Context, f teleplay.File) error {
	if !f.Address.Attached {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, ticketCheckWait)
	defer cancel()
	if e, ok := errors.AsType[*teleplay.Error](l.o.Catalog.Channels.Available(ctx, f)); ok && e.Code == "channel_unavailable" {
		return e
	}
	return nil
}

// Thumb returns the thumbnail of a file. A file without one gives the same error as a file of another user,
// so that nobody can find out whether that file exists.
func (l *Library) Thumb(ctx context.Context, v access.Viewer, id int32) (teleplay.Thumb, error) {
	if seesOnlyFilms(v) || (!v.IsLoggedIn() && (v.Ticket == nil || v.Ticket.ID != id)) {
		if _, err := l.File(ctx, v, id); err != nil {
			return teleplay.Thumb{}, err
		}
	}
	t, err := l.o.Catalog.Thumb(ctx, v.Watcher(), id)
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && len(t.Bytes) == 0) {
		err = teleplay.ErrNotFound
	}
	if err != nil {
		return t, err
	}
	return thumbFor(v, t)
}

// Contents returns the tracks and the chapters of a film or of audio. It reads them from the file if no tracks are
// stored: the job may have seen an imported film while its size was wrong.
func (l *Library) Contents(ctx context.Context, v access.Viewer, id int32) (filmindex.Contents, error) {
	f, err := l.FileToSend(ctx, v, id)
	if err != nil {
		return filmindex.Contents{}, err
	}
	stored, found, err := l.o.StoredContents(ctx, v.Watcher(), id)
	if found && err == nil && len(stored.Tracks) > 0 && (f.Kind != teleplay.Audio || len(stored.Chapters) > 1) {
		return stored, nil
	}
	c, err := filmindex.ReadContents(l.o.Streams.Seekable(ctx, f), f.Size)
	if err != nil || f.Kind != teleplay.Audio || len(c.Chapters) > 1 {
		return c, err
	}
	list, err := l.audioChapters(ctx, v, f)
	if len(list) > 0 {
		c.Chapters = filmindex.ContentsOf(facts.Facts{Chapters: list}).Chapters
	}
	return c, err
}

// withDate returns the file f. If f was imported without a date, withDate first tries to load its
// date.
func (l *Library) withDate(ctx context.Context, f teleplay.File) teleplay.File {
	if f.Date.IsZero() {
		dated := l.o.AddImportDetails(ctx, f) // this is the file as its owner sees it
		dated.Share, dated.Progress, dated.Favorite, dated.Link = f.Share, f.Progress, f.Favorite, f.Link
		return dated
	}
	return f
}

// notifyShown tells PrepareNext which files a user now sees on the screen.
func (l *Library) notifyShown(files ...teleplay.File) {
	if len(files) == 0 {
		return
	}
	messages := slicesx.Map(files, func(f teleplay.File) int32 { return f.Message })
	l.o.PrepareNext(messages)
}

// MaxPrepared is how many files one request may ask the node to prepare: about as many as a screen shows.
const MaxPrepared = 20

// Prepare loads in the background what a player needs to start a file from File at a position, in seconds;
// nil = where the user has stopped.
func (l *Library) Prepare(f teleplay.File, position *float64) {
	l.o.Prepare(f, *cmp.Or(position, new(ResumePosition(f))))
}

// PrepareLikely calls Services.PrepareLikely for a file from File. The position is that of Prepare.
func (l *Library) PrepareLikely(f teleplay.File, position *float64, onPage bool) {
	l.o.PrepareLikely(f, *cmp.Or(position, new(ResumePosition(f))), onPage)
}

// ResumePosition returns the playback position, in seconds, at which a player will start the file:
// see Progress.Start. It is 0 if the user has not begun the file.
func ResumePosition(f teleplay.File) float64 {
	if f.Progress == nil {
		return 0
	}
	return f.Progress.Start
}
