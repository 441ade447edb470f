// Package upload passes files that clients send to the node on to the storage channel, and adds them to
// the library.
//
// It takes the pieces of a file one after the other. The program itself uses internal/ingest/receiver, which does the work.
package upload

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
)

// Channel is the storage channel; telegram.MainBot implements it.
type Channel interface {
	// SaveParts sends the bytes that follow u.Received. They are whole parts, or the end of the file.
	SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error
	// JoinParts and PostDocument fail with ErrPartsLost if the file must be sent again.
	JoinParts(ctx context.Context, u teleplay.ResumableUpload) (teleplay.UploadedDocument, error)
	// PostDocument makes only one post for an upload, however often it is called.
	PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error)
}

// Catalog stores uploads; catalog.DB implements it.
type Catalog interface {
	Upload(ctx context.Context, user, id int32) (teleplay.ResumableUpload, error)
	SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error)
	FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error)
}

// Receiver takes the pieces of uploads. All its fields are required. Any goroutine may use it.
type Receiver struct {
	Channel Channel
	Catalog Catalog
	Added   func(teleplay.File) // called for each new file

	once     sync.Once
	receiver *receiver.Receiver
	writing  sync.Map // set of the ids of the uploads for which Write is running
}

var (
	errBusy = teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
		"An earlier piece of this upload is still on its way to Telegram. Try again.",
	).After(time.Second)
	errTooShort = teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("Each piece but the last must have at least %d bytes.", teleplay.UploadPartSize))
)

// Write takes the bytes of an upload that begin at offset, and returns the new state of the upload. It
// takes only whole parts, except at the end of the file; Received tells where the client must continue.
func (r *Receiver) Write(ctx context.Context, user, id int32, offset int64, data []byte) (teleplay.ResumableUpload, error) {
	r.once.Do(func() {
		r.receiver = receiver.New(receiver.Options{Channel: r.Channel, Catalog: r.Catalog, Added: r.Added, InOrder: true})
	})
	if _, busy := r.writing.LoadOrStore([2]int32{user, id}, nil); busy {
		return teleplay.ResumableUpload{}, errBusy
	}
	defer r.writing.Delete([2]int32{user, id})
	u, err := r.Catalog.Upload(ctx, user, id)
	if err != nil {
		return u, err
	}
	status := r.receiver.Status(u)
	switch end := offset + int64(len(data)); {
	case offset != status.Received && (len(status.Missing) > 0 || end != u.Size || u.File != 0):
		return u, receiver.ErrWrongOffset
	case len(data) == 0:
		return status.ResumableUpload, nil
	case end == u.Size: // after a failed post, the client repeats its last piece
		offset, data = status.Offset, data[max(0, len(data)-int(end-status.Offset)):]
	case end < u.Size && len(data) < teleplay.UploadPartSize:
		return u, errTooShort
	case end < u.Size:
		data = data[:len(data)-len(data)%teleplay.UploadPartSize]
	}
	status, err = r.receiver.Append(ctx, user, id, receiver.Piece{Offset: offset, Length: int64(len(data)), Body: bytes.NewReader(data)})
	return status.ResumableUpload, err
}
