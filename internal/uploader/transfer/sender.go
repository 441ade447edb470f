// Package transfer sends files to a node in pieces, and continues after errors where the node is.
package transfer

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"golang.org/x/sync/semaphore"
	"golang.org/x/time/rate"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/uploader/client"
	"github.com/teleplay/teleplay/internal/uploader/originals"
)

const (
	// piecesAtOnce is how many pieces of all files are on their way. With one for each of the node's four connections
	// to Telegram, the first pieces would end together, and the line would be empty until the next ones arrive.
	piecesAtOnce = 6
	// Below slowLimit bytes per second only one piece is on its way, so that each ends in some seconds.
	slowLimit = 256 << 10
	// maxCopies is how many times its size a file may send, so that it ends if its parts always expire.
	maxCopies = 5
)

var (
	errPartsExpire = errors.New("its parts expire in Telegram before it is complete: try again on a faster line")
	errOtherBytes  = errors.New("the library has got other bytes than the file has: run the command again with --verify")
	// errNotPosted stands for an answer to Finish that has neither a file nor missing bytes.
	errNotPosted = &client.StatusError{Status: http.StatusServiceUnavailable, Detail: "The file waits for its post."}
)

// Options configure a Sender.
type Options struct {
	Client   *client.Client
	Server   string       // the address of Client's server
	Retry    client.Retry // each file uses a copy
	Limit    int64        // bytes per second for all files together; 0 = no limit
	NotesDir string       // a directory for the sender's notes about unfinished uploads; "" = none
}

// Job is a file to send.
type Job struct {
	File  originals.File
	About client.File
	Wish  client.Wish
	// OnProgress is called, by one goroutine at a time, with each new state of the upload.
	OnProgress func(client.Upload)
}

// Sender sends files. Several goroutines may call Send at once.
type Sender struct {
	o       Options
	line    *line
	notes   notes
	limiter *rate.Limiter
	slots   *semaphore.Weighted // one for each piece on its way
	// A file has the turn until its last piece is on its way. So large files are sent one after another, and
	// their parts do not wait in Telegram, where they expire, for longer than they must.
	turn *semaphore.Weighted
}

// New returns a sender.
func New(o Options) *Sender {
	limit, slots := rate.Inf, int64(piecesAtOnce)
	if o.Limit > 0 {
		limit = rate.Limit(o.Limit)
	}
	if limit < slowLimit {
		slots = 1
	}
	return &Sender{
		o: o, line: newLine(), notes: notes{o.NotesDir, o.Server},
		limiter: rate.NewLimiter(limit, max(readSize, int(o.Limit/20))), slots: semaphore.NewWeighted(slots), turn: semaphore.NewWeighted(1),
	}
}

// Speed returns the measured bytes per second, or 0 if they are not known yet.
func (s *Sender) Speed() float64 { return s.line.speed() }

// Send returns the finished upload when the library has exactly the file's bytes. If the file changes or vanishes, Send cancels its upload
// and returns the error from package originals. It returns client.ErrGaveUp only if no file makes progress.
func (s *Sender) Send(ctx context.Context, job Job) (client.Upload, error) {
	file, err := job.File.Open()
	if err != nil {
		return client.Upload{}, err
	}
	defer file.Close()
	t := &transfer{Sender: s, job: job, file: file, sums: file.Sums(), retry: s.o.Retry}
	defer t.endTurn()
	for err = t.try(ctx); err != nil; err = t.try(ctx) {
		if errors.Is(err, client.ErrUploadGone) {
			t.upload = client.Upload{}
		}
		if stop := t.retry.Wait(ctx, err); stop != nil {
			return t.upload, t.giveUp(ctx, stop, err)
		}
	}
	s.notes.remove(job.File)
	return t.upload, t.compareResult(ctx)
}

// compareResult fails if the hash that the server has computed is not the file's.
func (t *transfer) compareResult(ctx context.Context) error {
	if t.upload.Hash == "" || !t.begun {
		return nil
	}
	hash, err := t.sums.Hash(ctx)
	if err == nil && hash != t.upload.Hash {
		return errOtherBytes
	}
	return err
}

// transfer is one call of Send.
type transfer struct {
	*Sender
	job    Job
	file   *originals.Reader
	sums   *originals.Sums
	retry  client.Retry
	upload client.Upload // its ID is 0 until it has begun
	sent   int64         // bytes that have arrived, also those that have expired

	begun            bool // false = the library had the file already
	hadTurn, hasTurn bool
}

// try continues the upload until the file is in the library or a request fails.
func (t *transfer) try(ctx context.Context) error {
	err := t.load(ctx)
	for err == nil && t.upload.FileID == 0 {
		if err := t.job.File.Verify(); err != nil {
			return err
		}
		switch {
		case len(t.upload.Missing) == 0:
			t.endTurn()
			if err = t.accept(t.o.Client.Finish(ctx, t.upload.ID)); err == nil && t.upload.FileID == 0 && len(t.upload.Missing) == 0 {
				err = errNotPosted
			}
		case t.sent >= maxCopies*t.job.File.Size:
			return errPartsExpire
		default:
			// Responses arrive in any order, so only a new request tells what is still missing.
			if err = t.sendMissing(ctx); err == nil && t.upload.FileID == 0 {
				err = t.load(ctx)
			}
		}
	}
	if t.upload.FileID != 0 {
		return nil
	}
	return err
}

// load asks the server what it has of the file, and begins the upload if needed.
func (t *transfer) load(ctx context.Context) error {
	if t.upload.ID != 0 {
		return t.accept(t.o.Client.Upload(ctx, t.upload.ID))
	}
	u, err := t.o.Client.Begin(ctx, t.job.About, t.job.Wish)
	if err != nil || u.FileID != 0 {
		return t.accept(u, err)
	}
	same, err := t.hasSameVersion(ctx, u)
	if err == nil && !same {
		if err = t.o.Client.Cancel(ctx, u.ID); err == nil {
			err = client.ErrUploadGone
		}
	}
	if err == nil {
		t.begun = true
		t.notes.write(t.job.File)
	}
	return t.accept(u, err)
}

// hasSameVersion reports whether the bytes that an upload has already are certainly from this version of the file.
func (t *transfer) hasSameVersion(ctx context.Context, u client.Upload) (bool, error) {
	f := t.job.File
	if u.ReceivedHash == "" {
		return u.MissingBytes() == f.Size || fingerprint.CoversAll(f.Size) || t.notes.confirm(f), nil
	}
	received := slices.DeleteFunc(slices.Collect(originals.Parts(0, f.Size)), func(offset int64) bool {
		return slices.ContainsFunc(u.Missing, func(r client.Range) bool { return r.Start <= offset && offset < r.End })
	})
	sums, err := t.sums.Of(ctx, slices.Values(received))
	return fingerprint.Hash(sums) == u.ReceivedHash, err
}

// accept takes the result of a request as the state of the upload, unless it is an error.
func (t *transfer) accept(u client.Upload, err error) error {
	if err != nil {
		return err
	}
	for _, r := range u.Missing {
		if r.Start < 0 || r.Start >= r.End || r.End > t.job.File.Size {
			return fmt.Errorf("the server asks for the bytes %d to %d, which the file does not have", r.Start, r.End)
		}
	}
	if (u.ID == t.upload.ID && u.MissingBytes() < t.upload.MissingBytes()) || u.PostsLeft < t.upload.PostsLeft {
		t.retry.Progress()
	}
	t.upload = u
	t.job.OnProgress(u)
	return nil
}

// giveUp returns the error of Send. stop is the result of Retry.Wait for the last error, cause.
func (t *transfer) giveUp(ctx context.Context, stop, cause error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	changed := t.job.File.Verify()
	if changed == nil && errors.Is(stop, originals.ErrChanged) {
		changed = stop
	}
	if changed != nil && !client.IsFatal(stop) {
		// If this fails, load still keeps the bytes of two versions apart.
		if t.upload.ID != 0 && t.o.Client.Cancel(ctx, t.upload.ID) == nil {
			t.notes.remove(t.job.File)
		}
		return changed
	}
	if errors.Is(stop, client.ErrGaveUp) && t.line.worksSince(time.Now().Add(-client.OutageLimit/2)) {
		return cause
	}
	return stop
}

// takeTurn waits for the file's turn. Bytes that must be sent again later need none, because the file's other
// parts could expire meanwhile.
func (t *transfer) takeTurn(ctx context.Context) error {
	if t.hadTurn {
		return nil
	}
	err := t.turn.Acquire(ctx, 1)
	t.hadTurn, t.hasTurn = err == nil, err == nil
	t.retry.Progress()
	return err
}

func (t *transfer) endTurn() {
	if t.hasTurn {
		t.hasTurn = false
		t.turn.Release(1)
	}
}
