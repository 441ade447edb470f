package transfer

import (
	"context"
	"errors"
	"io"
	"sync"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/uploader/client"
	"github.com/teleplay/teleplay/internal/uploader/originals"
)

const (
	// readSize is how many bytes pass the limit of speed at a time.
	readSize = 32 << 10
	// sumsAhead is for how many bytes the sums are computed before their piece begins. So few are still in the
	// system's cache when they are sent.
	sumsAhead = 3 * largestPiece
)

// sendMissing sends the bytes that the server lacks, in ascending pieces. After an error it begins no further
// piece, but lets the others end, so that their bytes need not be sent again.
func (t *transfer) sendMissing(ctx context.Context) error {
	if err := t.takeTurn(ctx); err != nil {
		return err
	}
	var (
		pieces  sync.WaitGroup
		mu      sync.Mutex // guards failure and the fields of t
		failure error
	)
	starting, stop := context.WithCancel(ctx)
	defer stop()
	id, missing := t.upload.ID, t.upload.Missing
	for _, rest := range missing {
		for rest.Start < rest.End && t.awaitSlot(starting, rest) == nil {
			f := t.line.next(rest, t.job.File.Size)
			piece := client.Range{Start: rest.Start, End: rest.Start + f.size}
			rest.Start = piece.End
			sums, err := t.sums.Of(ctx, originals.Parts(piece.Start, piece.End))
			pieces.Go(func() {
				defer t.slots.Release(1)
				var u client.Upload
				if err == nil {
					u, err = t.sendPiece(ctx, id, piece, sums)
				}
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					err = t.pieceArrived(f, u)
				}
				if err == nil {
					return
				}
				stop()
				if !t.line.failed(f, err) && (failure == nil || errors.Is(err, originals.ErrChanged) || client.RetryAfter(err) > client.RetryAfter(failure)) {
					failure = err
				}
			})
		}
	}
	if starting.Err() == nil {
		t.endTurn()
	}
	pieces.Wait()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return failure
}

// awaitSlot takes a slot for the next piece of a range. While none is free, it computes the sums that the next pieces
// need before their first byte leaves. Otherwise the line would run empty whenever several pieces end together.
func (t *transfer) awaitSlot(ctx context.Context, rest client.Range) error {
	for offset := range originals.Parts(rest.Start, min(rest.End, rest.Start+sumsAhead)) {
		if ctx.Err() == nil && t.slots.TryAcquire(1) {
			return nil
		}
		if _, err := t.sums.Of(ctx, originals.Parts(offset, offset+part)); err != nil {
			break // the piece with this part meets the error again, and reports it
		}
	}
	return t.slots.Acquire(ctx, 1)
}

// pieceArrived counts a piece, and takes the server's response unless a newer one has overtaken it.
func (t *transfer) pieceArrived(f flight, u client.Upload) error {
	t.line.arrived(f)
	t.sent += f.size
	t.retry.Progress()
	if t.upload.FileID != 0 || (u.FileID == 0 && u.MissingBytes() > t.upload.MissingBytes()) {
		return nil
	}
	return t.accept(u, nil)
}

// sendPiece returns the file's error, and not the network's, if the file cannot be read.
func (t *transfer) sendPiece(ctx context.Context, id int32, piece client.Range, sums []fingerprint.Sum) (client.Upload, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	return t.o.Client.SendPiece(ctx, id, piece, sums, func() io.Reader {
		return &pieceReader{t: t, ctx: ctx, fail: cancel, rest: piece}
	})
}

// pieceReader is the body of a request. It reads a whole part, and checks that the file has not changed, before
// it gives out a byte of it. So the server never gets bytes of two versions.
type pieceReader struct {
	t      *transfer
	ctx    context.Context
	fail   func(error)  // ends the request
	rest   client.Range // what is not read from the file yet
	buffer []byte
	unread []byte // the end of buffer
}

func (p *pieceReader) Read(b []byte) (int, error) {
	if len(p.unread) == 0 {
		size := min(part, p.rest.End-p.rest.Start)
		if size == 0 {
			return 0, io.EOF
		}
		if p.buffer == nil {
			p.buffer = make([]byte, size)
		}
		if err := p.t.file.Fill(p.buffer[:size], p.rest.Start); err != nil {
			p.fail(err)
			return 0, err
		}
		p.unread, p.rest.Start = p.buffer[:size], p.rest.Start+size
	}
	n := min(len(b), len(p.unread), readSize)
	if err := p.t.limiter.WaitN(p.ctx, n); err != nil {
		return 0, err
	}
	p.unread = p.unread[copy(b[:n], p.unread):]
	return n, nil
}
