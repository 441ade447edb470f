package node

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// busyRetry is how long a fill waits before it asks a node again that had too many requests.
const busyRetry = 250 * time.Millisecond

var errNoDisk = teleplay.Fail(teleplay.ErrConflict, "no_disk", "This node has no disk cache, so it cannot store files for later.")

// Fill puts one chunk on this node's disk, with at least this class. size is the length of the
// chunk. The chunk comes from this node's caches, from a node that has it, or else from Telegram at
// the urgency teleplay.Fill, through this node's bots or those of another node. Viewers who want the
// chunk meanwhile share that download. Unless they do, the chunk enters no other cache. downloaded
// says whether Telegram has sent the chunk during the call, also if the disk then refused it.
//
// Any number of calls may run at once: those that wait for their turn use no memory. If ctx ends
// after the download has begun, the chunk is still stored, with teleplay.ClassFilled. The errors are
// those of the Source and of cache.Disk.Store.
func (e *Engine) Fill(ctx context.Context, id teleplay.ChunkID, size int, class teleplay.ChunkClass) (downloaded bool, err error) {
	switch {
	case size <= 0 || size > teleplay.ChunkSize:
		return false, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("A chunk cannot have %d bytes.", size))
	case e.disk == nil:
		return false, errNoDisk
	case ctx.Err() != nil:
		return false, context.Cause(ctx)
	}
	if has, ok := e.disk.Class(id); ok && (has == class || has == teleplay.ClassKept || class == teleplay.ClassFilled) {
		return false, nil
	}
	f, ch, err := e.join(id, size, 0, teleplay.Fill)
	if f != nil {
		defer e.leaveAs(f, teleplay.Fill) // until the chunk is on the disk, other readers get it from the fetch
		running := !f.isDone()
		select {
		case <-f.done:
			ch, err, downloaded = f.chunk, f.err, running && f.err == nil && f.buffer.origin.downloaded()
		case <-ctx.Done():
			return false, context.Cause(ctx)
		}
	}
	switch {
	case err != nil:
		return false, err
	case len(ch.Bytes) != size:
		return downloaded, sizeMismatch(id, size)
	}
	return downloaded, e.disk.Store(ctx, ch, class)
}

// KeepCopy copies a chunk that another node has to this node's disk, as a kept chunk. It causes no download, and the
// chunk enters no other cache.
func (e *Engine) KeepCopy(ctx context.Context, from string, peers Peers, id teleplay.ChunkID, size int) error {
	if e.disk == nil {
		return errNoDisk
	}
	b := new(chunkBuffer)
	b.setSize(id, size)
	want := teleplay.Want{ID: id, Size: size, Urgency: teleplay.Fill, Peek: true, Listed: true}
	err := peers.Fetch(ctx, from, want, b, nil)
	for nodeIsBusy(err) && sleep.For(ctx, busyRetry) == nil {
		err = peers.Fetch(ctx, from, want, b, nil)
	}
	if err != nil {
		return err
	}
	if !b.complete() {
		return errNotHere
	}
	return e.disk.Store(ctx, &teleplay.Chunk{ID: id, Bytes: b.bytes, Sums: b.sums}, teleplay.ClassKept)
}

// storeAbandoned stores the chunk of a fill whose caller has left, so that its download is not wasted.
func (e *Engine) storeAbandoned(ctx context.Context, ch *teleplay.Chunk) {
	if err := e.disk.Store(ctx, ch, teleplay.ClassFilled); err != nil {
		e.log.Debug("storing the chunk of a cancelled fill failed", slog.Any("chunk", ch.ID), slog.Any("err", err))
	}
}

// nodeIsBusy returns whether another node has refused a request because it has too many.
func nodeIsBusy(err error) bool { return teleplay.CodeOf(err) == errTooManyFills.Code }
