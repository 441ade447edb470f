// Package mover gives files new posts in the current storage channel: those with a post in a former one, and missing
// files that somebody wants to have sent again.
//
//  1. A round goes through the waiting files, and reads their old posts (round.go).
//  2. Each new post gets the document of the old one, or else its bytes from the nodes' disks (plan.go, upload.go). A file
//     for which neither is possible is lost, until a node or the old channel comes back. Its surviving posts move (rescue.go).
//  3. The catalog has a draft before Telegram has the post, so the post is found after a crash. One commit gives a file
//     all its new posts (post.go).
//  4. The move ends with a backup (end.go).
package mover

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"slices"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Catalog stores the state of the mover. The methods are described in catalog/internal/moves.
type Catalog interface {
	Storage(ctx context.Context) (posts.Storage, error)
	Status(ctx context.Context) (move.Status, error)
	Lost(ctx context.Context, user int32, skip, take int) ([]move.LostFile, int, error)
	End(ctx context.Context, chats []int64, notice string) error

	Refresh(ctx context.Context) error
	Enqueue(ctx context.Context, files ...int32) error
	Waiting(ctx context.Context, inTrash, alsoLost bool) ([]int32, error)
	Stored(ctx context.Context) ([]int32, error)
	Files(ctx context.Context, ids []int32) ([]repost.File, error)
	MissingPosts(ctx context.Context, file int32) ([]int32, error)

	SaveDraft(ctx context.Context, f teleplay.File, d repost.Draft) (repost.Draft, teleplay.PostNote, error)
	Drafts(ctx context.Context, f teleplay.File) ([]repost.Draft, error)
	StrayDrafts(ctx context.Context) ([]repost.Draft, error)
	DropDraft(ctx context.Context, p repost.Posted) error

	Finish(ctx context.Context, f repost.File, made []repost.Posted) error
	Rescue(ctx context.Context, f teleplay.File, made []repost.Posted) error
	Lose(ctx context.Context, numbers []int32) error
	GiveUp(ctx context.Context, f teleplay.File, text texts.Message) error
}

// Uploads makes documents from bytes; see receiver.Channel.
type Uploads interface {
	SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error
	JoinParts(ctx context.Context, u teleplay.ResumableUpload) (teleplay.UploadedDocument, error)
}

// Home is the disks of all nodes.
type Home interface {
	// Has reports whether the nodes that answer have all bytes of a file.
	Has(f teleplay.File) bool
	// Open never reads from Telegram.
	Open(ctx context.Context, f teleplay.File) io.ReaderAt
	// Nodes returns the ids of the nodes that answer. complete is false while further ones are expected.
	Nodes() (ids []string, complete bool)
}

// Options configure a Mover. Only MaxPost may be zero.
type Options struct {
	Catalog  Catalog
	Telegram repost.Telegram
	Uploads  Uploads
	Home     Home
	Refusing func() []int64 // the storage channels that count as lost, even if they still answer
	// BackUp returns when the channel has a backup that was begun after the call.
	BackUp     func(context.Context) error
	BackUpSoon func() // asks for a backup, and returns at once
	// CheckChannel fails if the library cannot move to a channel. SwitchChannel makes it the current one.
	CheckChannel  func(ctx context.Context, channel int64) (title string, err error)
	SwitchChannel func(ctx context.Context, channel int64) error
	Admins        func(context.Context) ([]int64, error) // returns Telegram ids
	MaxPost       int64                                  // the most bytes that are uploaded for one post; 0 = teleplay.MaxUploadSize
	Log           *slog.Logger
}

// Mover may be used by any goroutine. Run must end before the storage channel changes.
type Mover struct {
	o       Options
	asked   chan struct{} // has an element if a file waits that the present round may not know
	problem atomic.Value  // a string for Status
}

// New returns a Mover.
func New(o Options) *Mover {
	o.MaxPost = cmp.Or(o.MaxPost, teleplay.MaxUploadSize)
	return &Mover{o: o, asked: make(chan struct{}, 1)}
}

// Status counts the files of the newest move.
func (m *Mover) Status(ctx context.Context) (move.Status, error) {
	s, err := m.o.Catalog.Status(ctx)
	if s.State == move.Moving {
		s.Problem, _ = m.problem.Load().(string)
	}
	return s, err
}

// Start begins a move. For the current channel it does nothing.
func (m *Mover) Start(ctx context.Context, channel int64) error {
	if storage, err := m.o.Catalog.Storage(ctx); err != nil || storage.Current() == channel {
		return err
	}
	if _, err := m.o.CheckChannel(ctx, channel); err != nil {
		return err
	}
	return m.o.SwitchChannel(ctx, channel)
}

// Lost returns a page of the lost files of a user, and the number of all. The first page is 1. The user 0 stands for everybody.
func (m *Mover) Lost(ctx context.Context, user int32, page, perPage int) ([]move.LostFile, int, error) {
	return m.o.Catalog.Lost(ctx, user, max(page-1, 0)*perPage, perPage)
}

var errNotAtHome = teleplay.Fail(teleplay.ErrConflict, "not_at_home",
	"The disks at home do not have all of this file. Start the nodes that are switched off, or upload the original again.")

// SendAgain stores that those posts of a file which Telegram no longer has are to be made again. The caller has checked the rights.
func (m *Mover) SendAgain(ctx context.Context, f teleplay.File) error {
	files, err := m.o.Catalog.Files(ctx, []int32{f.ID})
	if err != nil || len(files) == 0 {
		return cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", "There is no such file."))
	}
	needed, err := m.missingPosts(ctx, files[0])
	if err != nil {
		return err
	}
	if !m.isAtHome(files[0], needed) {
		return errNotAtHome
	}
	return m.SendAll(ctx, []teleplay.File{f})
}

// SendAll is like SendAgain for last copies. A file on a node that is switched off waits for that node.
func (m *Mover) SendAll(ctx context.Context, files []teleplay.File) error {
	ids := teleplay.FileIDs(files)
	if err := m.o.Catalog.Enqueue(ctx, ids...); err != nil {
		return err
	}
	sleep.Wake(m.asked)
	return nil
}

// missingPosts returns the segments of a file that are marked as missing, or all its posts if none is.
func (m *Mover) missingPosts(ctx context.Context, f repost.File) ([]teleplay.Segment, error) {
	if f.Segments == nil {
		return f.Posts(), nil
	}
	missing, err := m.o.Catalog.MissingPosts(ctx, f.ID)
	return slices.DeleteFunc(slices.Clone(f.Segments), func(s teleplay.Segment) bool {
		return len(missing) > 0 && !slices.Contains(missing, s.Message)
	}), err
}

// isAtHome reports whether some posts of a file can be sent from home. Checking a hash needs the other posts, too.
func (m *Mover) isAtHome(f repost.File, needed []teleplay.Segment) bool {
	if f.Hash != "" {
		return m.o.Home.Has(f.File)
	}
	return m.o.Home.Has(f.WithSegments(needed))
}
