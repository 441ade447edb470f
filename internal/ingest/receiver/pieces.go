package receiver

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// A request begins with startWindow parts in flight. Each part that Telegram takes within quickPart allows one
	// more, up to maxWindow, and each slower one halves the number. So on a slow line the response does not come
	// minutes after the end of the body.
	startWindow = 4
	maxWindow   = maxBuffers * 3 / 4
	quickPart   = 2 * time.Second
	// saveEvery is how often a long request saves its progress.
	saveEvery = time.Second
	// touchAfter is the pause after which a piece extends the life of its upload even if it completes no part.
	touchAfter = time.Minute
	readSize   = 32 << 10
)

// These errors say what is wrong with a piece.
var (
	ErrWrongOffset = teleplay.Fail(teleplay.ErrConflict, "wrong_offset", "The upload is at another offset. Ask for its offset, and continue there.")
	ErrTooLong     = teleplay.Fail(teleplay.ErrInvalid, "", "This piece ends after the end of the file.")
	ErrDamaged     = teleplay.Fail(teleplay.ErrInvalid, "wrong_checksum", "The request was damaged on its way: it does not match its checksum. Send it again.")

	errNotAligned = teleplay.Fail(teleplay.ErrInvalid, "", wording.Untranslated(
		"A piece must begin at a multiple of %d bytes, and end at a later one or at the end of the file.",
		partSize))
	errIncomplete = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The piece has ended before its length. Send it again.")
)

// Piece is some bytes of an upload.
type Piece struct {
	Offset int64
	Length int64 // -1 = unknown
	Body   io.Reader
	// Checksums has the fingerprint.Sum.Checksum of each part in the body of a Put; nil = the client sends none. A part
	// with another one does not go to Telegram.
	Checksums []string
}

// Put takes whole parts in any order, and returns when Telegram has them. If they were the last ones, it waits a
// short time for the post.
func (r *Receiver) Put(ctx context.Context, user, id int32, p Piece) (Status, error) {
	return r.serve(ctx, user, id, func(ctx context.Context, s *session) error {
		switch size := s.status().Size; {
		case p.Length > size-p.Offset:
			return ErrTooLong
		case p.Length <= 0 || p.Offset%partSize != 0 || (p.Length%partSize != 0 && p.Offset+p.Length != size):
			return errNotAligned
		case p.Checksums != nil && int64(len(p.Checksums)) != (p.Length+partSize-1)/partSize:
			return ErrDamaged
		}
		if err := s.receive(ctx, p, false); err != nil || len(s.status().Missing) > 0 {
			return err
		}
		return lasting(s.awaitPosts(ctx, quickPost))
	})
}

// Append takes any number of bytes at the Offset of the upload's status. If they end the file, it succeeds only
// when the file is in the library. It fails with ErrPartsLost if the offset has gone back.
func (r *Receiver) Append(ctx context.Context, user, id int32, p Piece) (Status, error) {
	return r.serve(ctx, user, id, func(ctx context.Context, s *session) error {
		before := s.status()
		switch {
		case p.Offset != before.Offset:
			return ErrWrongOffset
		case p.Length > before.Size-p.Offset:
			return ErrTooLong
		}
		if err := s.receive(ctx, p, true); err != nil {
			return err
		}
		if len(s.status().Missing) == 0 {
			if err := s.awaitPosts(ctx, longPost); err != nil {
				return err
			}
			if s.status().File == 0 {
				return teleplay.ErrPartsLost
			}
		}
		return nil
	})
}

// transfer passes the body of one request on to Telegram.
type transfer struct {
	*session
	ctx     context.Context
	piece   Piece
	inOrder bool  // the client sends the file from its beginning to its end
	size    int64 // of the file
	offset  int64 // of the next byte of the body
	losses  int   // the session's losses at the beginning
	scratch []byte
	damaged bool // true = a part has not matched its checksum

	window, inFlight int
	results          chan partResult // has room for all parts in flight
}

type partResult struct {
	took time.Duration
	err  error
}

// receive returns when Telegram has all complete parts of a piece, also after an error.
func (s *session) receive(ctx context.Context, p Piece, inOrder bool) error {
	s.mu.Lock()
	t := transfer{
		session: s, ctx: ctx, piece: p, inOrder: inOrder, size: s.state.Size, offset: p.Offset, losses: s.losses,
		scratch: make([]byte, readSize), window: startWindow, results: make(chan partResult, maxWindow),
	}
	s.beginCopy()
	// After a restart or a failure a segment can be complete without a post. If the bot cannot post at all, the
	// client should not send the rest in vain.
	behind := s.posting == nil && s.state.hasWork() && len(s.state.status().Missing) > 0
	s.mu.Unlock()
	if behind {
		if err := lasting(s.awaitPosts(ctx, quickPost)); err != nil {
			return err
		}
	}
	end := t.size
	if p.Length >= 0 {
		end = p.Offset + p.Length
	}
	var err error
	for err == nil && t.offset < end {
		err = t.nextPart(end)
	}
	if err == io.EOF && p.Length < 0 {
		err = nil
	} else if err == io.EOF {
		err = errIncomplete
	}
	for t.inFlight > 0 {
		err = cmp.Or(err, t.awaitPart())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unsaved = s.unsaved || (t.offset > p.Offset && s.state.Idle > touchAfter)
	if err == nil && inOrder && s.losses != t.losses {
		return teleplay.ErrPartsLost
	} else if err == nil && t.damaged {
		return ErrDamaged
	}
	return err
}

// nextPart reads the body up to the end of the part at t.offset, or up to end. It sends a complete part unless
// Telegram has it.
func (t *transfer) nextPart(end int64) error {
	for t.inFlight >= t.window || len(t.results) > 0 || (t.r.o.InOrder && t.inFlight > 0) {
		if err := t.awaitPart(); err != nil {
			return err
		}
	}
	start := t.offset - t.offset%partSize
	size := int(min(partSize, t.size-start))
	end = min(end, start+int64(size))

	t.mu.Lock()
	i, known, key := t.state.segmentAt(start), t.state.has(start), t.state.partKey(start)
	segment := t.state.segment(i)
	segment.Received = start - t.state.segmentRange(i).Start
	err := cmp.Or(t.ctx.Err(), lasting(t.failure))
	if t.inOrder && t.session.losses != t.losses {
		err = teleplay.ErrPartsLost // the client sends everything after the lost part again, so it must know soon
	}
	t.mu.Unlock()
	if known && t.offset == t.size-1 {
		err = t.ctx.Err() // the client only asks for another try to post the file
	}
	if err != nil {
		return err
	}
	if known {
		return t.read(end, func([]byte) error { return nil })
	}

	all := t.r.buffers
	var b *buffer
	if t.offset == start {
		if old := all.resume(key, int(all.kept(key))); old != nil {
			all.free(old)
		}
		if b, err = all.get(t.ctx, key); err != nil {
			return err
		}
	} else if b = all.resume(key, int(t.offset-start)); b == nil {
		return ErrWrongOffset
	}
	err = t.read(end, func(data []byte) error { return all.fill(b, data, size) })
	switch {
	case err == nil && t.offset == start+int64(size):
		t.send(segment, b)
	case t.inOrder && !errors.Is(err, ErrTooLong):
		all.keep(b)
	default:
		all.free(b)
	}
	return err
}

// read passes the body up to an offset to f. It returns io.EOF if the body ends earlier. No Read gets a buffer of a
// part, because that could not be taken away from a stalled client.
func (t *transfer) read(end int64, f func([]byte) error) error {
	for t.offset < end {
		n, err := t.piece.Body.Read(t.scratch[:min(readSize, end-t.offset)])
		if t.offset+int64(n) == t.size && err == nil {
			if more, _ := io.ReadFull(t.piece.Body, make([]byte, 1)); more > 0 {
				return ErrTooLong
			}
		}
		if err := f(t.scratch[:n]); err != nil {
			return err
		}
		if t.offset += int64(n); err != nil && t.offset < end {
			return err
		}
	}
	return nil
}

// send checks a complete part, sends it in the background, and frees its buffer. awaitPart returns the result.
func (t *transfer) send(segment teleplay.ResumableUpload, b *buffer) {
	part := fingerprint.PartOf(b.key.offset, b.data)
	if sent := t.piece.Checksums; sent != nil && sent[(b.key.offset-t.piece.Offset)/partSize] != part.Sum.Checksum() {
		t.r.buffers.free(b)
		t.damaged = true // the other parts still count, and the client gets a response instead of a closed connection
		return
	}
	t.inFlight++
	go func() {
		t.r.copies.write(t.key, b.key.offset, b.data)
		begun := time.Now()
		err := patiently(t.ctx, func() error { return t.r.o.Channel.SaveParts(t.ctx, segment, b.data) })
		took := time.Since(begun)
		t.r.buffers.free(b)
		if err == nil && t.addPart(b.key, part) {
			err = t.save()
		}
		t.results <- partResult{took, err}
	}()
}

func (t *transfer) awaitPart() error {
	result := <-t.results
	t.inFlight--
	if result.took < quickPart {
		t.window = min(t.window+1, maxWindow)
	} else {
		t.window = max(t.window/2, 2)
	}
	return result.err
}

// addPart records that Telegram has a part, and reports whether it is time to save.
func (s *session) addPart(key partKey, part fingerprint.Part) (save bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state.partKey(key.offset) != key {
		return false // the segment has begun again
	}
	s.state.add(key.offset)
	s.state.Parts = append(s.state.Parts, part)
	s.unsaved = true
	if s.failure == nil || (lasting(s.failure) == nil && time.Now().After(s.retryAt)) {
		s.startPoster()
	}
	if save = time.Since(s.savedAt) >= saveEvery; save {
		s.savedAt = time.Now()
	}
	return save
}
