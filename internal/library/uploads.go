package library

import (
	"context"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Receiver takes the bytes of uploads; see receiver.Receiver.
type Receiver interface {
	Sizes() receiver.Sizes
	Status(teleplay.ResumableUpload) receiver.Status
	Append(ctx context.Context, user, id int32, p receiver.Piece) (receiver.Status, error)
	Put(ctx context.Context, user, id int32, p receiver.Piece) (receiver.Status, error)
	Finish(ctx context.Context, user, id int32) (receiver.Status, error)
	Stop(user, id int32)
}

// MaxUploadSize returns the size of the largest file that can be uploaded.
func (l *Library) MaxUploadSize() int64 { return l.o.Receiver.Sizes().Max() }

// Uploader has the uploads of one viewer.
type Uploader struct {
	catalog  *catalog.DB
	receiver Receiver
	user     int32
	login    int32
}

// Uploads returns the uploads of the editor's viewer.
func (e *Editor) Uploads() Uploader {
	return Uploader{e.catalog, e.library.o.Receiver, e.user, e.viewer.Session}
}

// Add begins an upload, or returns the one that exists for this file.
func (up Uploader) Add(ctx context.Context, u teleplay.ResumableUpload) (_ receiver.Status, err error) {
	u.User, u.Original.Login = up.user, up.login
	if u.SegmentSize, err = up.receiver.Sizes().SegmentSize(u.Size); err != nil {
		return receiver.Status{}, err
	}
	return up.status(up.catalog.AddUpload(ctx, u))
}

// Status returns the status of an upload, also of a finished one.
func (up Uploader) Status(ctx context.Context, id int32) (receiver.Status, error) {
	return up.status(up.catalog.Upload(ctx, up.user, id))
}

func (up Uploader) status(u teleplay.ResumableUpload, err error) (receiver.Status, error) {
	if err != nil {
		return receiver.Status{}, err
	}
	return up.receiver.Status(u), nil
}

// Unfinished returns the uploads that can be continued, the most recent one first.
func (up Uploader) Unfinished(ctx context.Context) ([]receiver.Status, error) {
	uploads, err := up.catalog.UnfinishedUploads(ctx, up.user)
	return slicesx.Map(uploads, up.receiver.Status), err
}

// Cancel drops an upload, and stops its running requests and its post.
func (up Uploader) Cancel(ctx context.Context, id int32) error {
	err := up.catalog.DropUpload(ctx, up.user, id)
	if err == nil {
		up.receiver.Stop(up.user, id)
	}
	return err
}

// The following methods are those of Receiver, for this viewer.

func (up Uploader) Append(ctx context.Context, id int32, p receiver.Piece) (receiver.Status, error) {
	return up.receiver.Append(ctx, up.user, id, p)
}

func (up Uploader) Put(ctx context.Context, id int32, p receiver.Piece) (receiver.Status, error) {
	return up.receiver.Put(ctx, up.user, id, p)
}

func (up Uploader) Finish(ctx context.Context, id int32) (receiver.Status, error) {
	return up.receiver.Finish(ctx, up.user, id)
}
