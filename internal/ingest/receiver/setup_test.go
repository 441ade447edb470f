package receiver_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const part = teleplay.UploadPartSize

// channel keeps parts, documents and posts as Telegram does. Each call takes 100 ms.
type channel struct {
	mu        sync.Mutex
	parts     map[int64]map[int][]byte // by random id and number
	documents [][]byte
	posts     []teleplay.ResumableUpload // the index is the message id - 1
	sent      int                        // number of all parts
	running   int
	most      int // highest value of running
	// fault is called before and after each call takes effect, with names such as "join" and "joined".
	fault func(ctx context.Context, step string) error
}

func (c *channel) call(ctx context.Context, before, after string, f func() error) error {
	c.mu.Lock()
	c.running++
	c.most = max(c.most, c.running)
	fault := c.fault
	c.mu.Unlock()
	err := errors.Join(sleep.For(ctx, 100*time.Millisecond), fault(ctx, before))
	c.mu.Lock()
	if c.running--; err == nil {
		err = f()
	}
	c.mu.Unlock()
	if err != nil {
		return err
	}
	return fault(ctx, after)
}

func (c *channel) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	return c.call(ctx, "send", "sent", func() error {
		if c.sent++; c.parts[u.Random] == nil {
			c.parts[u.Random] = map[int][]byte{}
		}
		c.parts[u.Random][int(u.Received/part)] = bytes.Clone(data)
		return nil
	})
}

func (c *channel) JoinParts(ctx context.Context, u teleplay.ResumableUpload) (d teleplay.UploadedDocument, err error) {
	err = c.call(ctx, "join", "joined", func() error {
		var content []byte
		for i := 0; int64(len(content)) < u.Size; i++ {
			if c.parts[u.Random][i] == nil {
				return teleplay.PartMissingError{Part: i}
			}
			content = append(content, c.parts[u.Random][i]...)
		}
		delete(c.parts, u.Random)
		c.documents = append(c.documents, content)
		d.ID, d.Thumb = int64(len(c.documents)), len(u.Thumbnail) > 0
		return nil
	})
	return d, err
}

func (c *channel) PostDocument(ctx context.Context, u teleplay.ResumableUpload) (s teleplay.Stored, err error) {
	err = c.call(ctx, "post", "posted", func() error {
		same := func(p teleplay.ResumableUpload) bool { return p.Random == u.Random }
		if !slices.ContainsFunc(c.posts, same) {
			c.posts = append(c.posts, u)
		}
		s = teleplay.Stored{Message: int32(slices.IndexFunc(c.posts, same) + 1), Date: time.Now()}
		return nil
	})
	return s, err
}

func (c *channel) findPost(_ context.Context, d teleplay.UploadedDocument) (int32, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return int32(slices.IndexFunc(c.posts, func(p teleplay.ResumableUpload) bool { return p.Document.ID == d.ID }) + 1), nil
}

// onStep lets f decide what happens at the next n times that a step is reached.
func (c *channel) onStep(step string, n int32, f func(context.Context) error) {
	var seen atomic.Int32
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fault = func(ctx context.Context, at string) error {
		if at == step && seen.Add(1) <= n {
			return f(ctx)
		}
		return nil
	}
}

// expire makes Telegram forget these parts of all segments.
func (c *channel) expire(numbers ...int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, parts := range c.parts {
		for _, n := range numbers {
			delete(parts, n)
		}
	}
}

// database is the catalog as one Receiver has it.
type database struct {
	*catalog.DB
	broken atomic.Bool
	saves  atomic.Int32
}

var errDisk = errors.New("the disk is full")

func (d *database) SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error) {
	if d.saves.Add(1); d.broken.Load() {
		return u, errDisk
	}
	return d.DB.SaveUpload(ctx, u)
}

func (d *database) FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error) {
	if d.broken.Load() {
		return teleplay.File{}, errDisk
	}
	return d.DB.FinishUpload(ctx, u, posted)
}

type fixture struct {
	*testing.T
	*receiver.Receiver
	db           *database
	tg           *channel
	user         int32
	segmentSize  int64
	stop         func()
	tempDir      string
	begunByOlder bool // true = an earlier version has received parts, so no hash is known
	thumbnail    func(context.Context, *io.SectionReader) (teleplay.Thumb, error)
}

// withReceiver runs a test with its own clock. Files above segmentParts parts are split; 0 = the default.
func withReceiver(t *testing.T, segmentParts int64, test func(*fixture)) {
	url, err := sqlitetest.Create(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{T: t, tg: &channel{parts: map[int64]map[int][]byte{}}, segmentSize: segmentParts * part, tempDir: t.TempDir()}
		f.tg.onStep("", 0, nil)
		db, err := catalog.Open(t.Context(), catalog.Options{URL: url, Rand: rand.NewChaCha8([32]byte{1})})
		f.must(err)
		defer db.Close()
		user, err := db.SaveUser(t.Context(), teleplay.Person{ID: 7, FirstName: "Ada"})
		f.must(err)
		f.user = user.ID
		f.start(db)
		defer func() { f.stop() }()
		test(f)
	})
}

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) start(db *catalog.DB) {
	f.db = &database{DB: db}
	r := receiver.New(receiver.Options{Channel: f.tg, Catalog: f.db, SegmentSize: f.segmentSize, Abandoned: db.AbandonedDocuments, FindPost: f.tg.findPost,
		TempDir: f.tempDir, Thumbnail: func(ctx context.Context, _ teleplay.File, content *io.SectionReader) (teleplay.Thumb, error) {
			return f.thumbnail(ctx, content)
		}})
	ctx, cancel := context.WithCancel(f.Context())
	var running sync.WaitGroup
	running.Go(func() { r.Run(ctx) })
	f.Receiver, f.stop = r, func() { cancel(); running.Wait() }
}

// crash replaces the Receiver by a new one. The old one saves nothing more.
func (f *fixture) crash() {
	f.db.broken.Store(true)
	f.stop()
	f.start(f.db.DB)
}

type upload struct {
	*fixture
	id   int32
	data []byte
}

var randomBytes = sync.OnceValue(func() []byte {
	b := make([]byte, 48*part)
	_, _ = rand.NewChaCha8([32]byte{}).Read(b)
	return b
})

func (f *fixture) begin(size int) upload {
	f.Helper()
	return f.beginNamed("Alien.mkv", size)
}

func (f *fixture) beginNamed(name string, size int) upload {
	f.Helper()
	segmentSize, err := f.Sizes().SegmentSize(int64(size))
	f.must(err)
	u, err := f.db.AddUpload(f.Context(), teleplay.ResumableUpload{User: f.user, Name: name, Size: int64(size), SegmentSize: segmentSize})
	f.must(err)
	return upload{f, u.ID, randomBytes()[:min(size, len(randomBytes()))]}
}

func (u upload) piece(start, end int64) receiver.Piece {
	return receiver.Piece{Offset: start, Length: end - start, Body: bytes.NewReader(u.data[start:end])}
}

func (u upload) put(start, end int64) (receiver.Status, error) {
	return u.Put(u.Context(), u.user, u.id, u.piece(start, end))
}

func (u upload) append(start, end int64) (receiver.Status, error) {
	return u.Append(u.Context(), u.user, u.id, u.piece(start, end))
}

// succeeds checks the result of a request.
func (u upload) succeeds(s receiver.Status, err error) receiver.Status {
	u.Helper()
	u.must(err)
	return s
}

func (u upload) status() receiver.Status {
	u.Helper()
	stored, err := u.db.Upload(u.Context(), u.user, u.id)
	u.must(err)
	return u.Status(stored)
}

// complete sends what is missing until the file is in the library, and checks it.
func (u upload) complete() {
	u.Helper()
	for round := 0; u.status().File == 0; round++ {
		if round == 20 {
			u.Fatalf("the upload does not end: %+v", u.status())
		}
		for _, r := range u.status().Missing {
			u.succeeds(u.put(r.Start, r.End()))
		}
		u.succeeds(u.Finish(u.Context(), u.user, u.id))
	}
	u.check()
}

// check checks that the file has the right bytes, and that the channel has only its posts.
func (u upload) check() {
	u.Helper()
	file, err := u.db.File(u.Context(), u.user, u.status().File)
	u.must(err)
	var content []byte
	for _, s := range file.Posts() {
		content = append(content, u.tg.documents[u.tg.posts[s.Message-1].Document.ID-1]...)
	}
	if !bytes.Equal(content, u.data) || file.Size != int64(len(u.data)) || file.Kind != teleplay.Video ||
		len(u.tg.posts) != len(file.Posts()) || len(u.deletes()) > 0 {
		u.Errorf("the file %+v has %d bytes of %d, or others; there are %d posts, and %v are deleted",
			file, len(content), len(u.data), len(u.tg.posts), u.deletes())
	}
	if got := u.status().Original.Hash; got != hashOf(content) && !u.begunByOlder {
		u.Errorf("the file has the hash %q, but its posts have %q", got, hashOf(content))
	}
}

func hashOf(content []byte) string {
	var h fingerprint.Hasher
	h.Write(content)
	return h.Hash()
}

func (f *fixture) deletes() []int32 {
	f.Helper()
	messages, err := f.db.ChannelDeletes(f.Context(), 100)
	f.must(err)
	return slices.Sorted(slices.Values(messages))
}

func (u upload) cancel() {
	if err := u.db.DropUpload(u.Context(), u.user, u.id); err != nil {
		u.Error(err)
	}
	u.Stop(u.user, u.id)
}

func (f *fixture) wait(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}
