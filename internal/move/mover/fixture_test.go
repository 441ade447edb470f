package mover_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/move/mover"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const (
	first, second, third int64 = -1001000000001, -1001000000002, -1001000000003
	person                     = 77
	maxPost                    = 100
)

// world is a real catalog, with a Telegram and disks in memory. Its Telegram makes a post for each request, as it does for a new bot.
type world struct {
	*mover.Mover
	t    *testing.T
	db   *catalog.DB
	user int32
	stop func()

	mu        sync.Mutex // the test holds it unless it waits
	crash     func()
	current   int64
	channels  map[int64][]teleplay.Post // a post's id is its index plus 1
	refused   map[int64]bool
	emptied   []int64
	documents map[int64][]byte
	parts     map[int64][]byte
	disk      map[posts.Key][]byte
	nodes     []string
	joining   bool
	contents  map[int32][]byte
	uploaded  int
	// at is called before each request with its name, and afterwards with "after" and its name.
	at func(step string) error
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func inWorld(t *testing.T, test func(*world)) {
	synctest.Test(t, func(t *testing.T) { inDatabase(t, must(sqlitetest.Create(t.TempDir())), test) })
}

func inDatabase(t *testing.T, url string, test func(*world)) {
	w := &world{
		t: t, current: first, channels: map[int64][]teleplay.Post{}, refused: map[int64]bool{}, documents: map[int64][]byte{},
		parts: map[int64][]byte{}, disk: map[posts.Key][]byte{}, contents: map[int32][]byte{}, stop: func() {},
	}
	w.db = must(catalog.Open(t.Context(), catalog.Options{URL: url}))
	defer w.db.Close()
	check(w.db.Bind(t.Context(), 1, first, nil))
	w.user = must(w.db.SaveUser(t.Context(), teleplay.Person{ID: person})).ID
	w.mu.Lock()
	w.restart()
	defer func() { w.stop() }()
	test(w)
}

func (w *world) restart() {
	w.stop()
	m := mover.New(mover.Options{
		Catalog: w.db.Moves, Telegram: w, Uploads: w, Home: w, BackUpSoon: func() {},
		Refusing:     func() []int64 { return w.emptied },
		BackUp:       func(ctx context.Context) error { return w.request(ctx, "backup", func() {}) },
		CheckChannel: func(context.Context, int64) (string, error) { return "New", nil },
		SwitchChannel: func(ctx context.Context, channel int64) error {
			w.stop()
			defer w.restart()
			w.current = channel
			return w.db.SwitchChannel(ctx, channel)
		},
		Admins:  func(context.Context) ([]int64, error) { return []int64{person}, nil },
		MaxPost: maxPost, Log: slog.New(slog.NewTextHandler(w.t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
	})
	ctx, cancel := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if sleep.For(ctx, time.Millisecond) == nil {
			m.Run(ctx)
		}
	})
	w.Mover, w.crash = m, cancel
	w.stop = func() {
		cancel()
		w.mu.Unlock()
		running.Wait()
		w.mu.Lock()
	}
}

func (w *world) wait(d time.Duration) {
	w.mu.Unlock()
	defer w.mu.Lock()
	sleep.For(w.t.Context(), d)
	synctest.Wait()
}

func (w *world) request(ctx context.Context, name string, do func()) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	step := func(name string) error {
		if w.at != nil && ctx.Err() == nil {
			if err := w.at(name); err != nil {
				return err
			}
		}
		return ctx.Err()
	}
	if err := step(name); err != nil {
		return err
	}
	do()
	return step("after " + name)
}

func (w *world) addDocument(content []byte) int64 {
	id := int64(len(w.documents) + 1)
	w.documents[id] = slices.Clone(content)
	return id
}

func (w *world) addPost(document int64, caption string) int32 {
	u := teleplay.Update{Message: int32(len(w.channels[w.current]) + 1), Text: caption, Media: &teleplay.Media{Document: document}}
	w.channels[w.current] = append(w.channels[w.current], teleplay.Post{Update: u})
	return u.Message
}

func (w *world) Read(ctx context.Context, channel int64, messages []int32) (map[int32]repost.Source, error) {
	found, refused := map[int32]repost.Source{}, false
	err := w.request(ctx, "read", func() {
		refused = w.refused[channel]
		for _, p := range w.channels[channel] {
			if p.Media != nil && slices.Contains(messages, p.Message) {
				note, _ := p.Note()
				s := repost.Source{Set: note.Segment.Set}
				s.ID = p.Media.Document
				found[p.Message] = s
			}
		}
	})
	if refused {
		return nil, attach.ErrNoAccess
	}
	return found, err
}

func (w *world) Post(ctx context.Context, d repost.Draft, caption string) (message int32, err error) {
	if err := w.request(ctx, fmt.Sprint("post ", d.Document.ID), func() { message = w.addPost(d.Document.ID, caption) }); err != nil {
		return 0, err
	}
	return message, nil
}

func (w *world) Find(ctx context.Context, d repost.Draft) (message int32, err error) {
	err = w.request(ctx, "find", func() {
		for _, p := range w.channels[w.current][d.Document.After:] {
			if note, ok := p.Note(); ok && note.Key == d.Key && note.Document == d.Document.ID {
				message = p.Message
			}
		}
	})
	return message, err
}

func (w *world) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	return w.request(ctx, "save", func() { w.parts[u.Random], w.uploaded = slices.Clone(data), w.uploaded+len(data) })
}

func (w *world) JoinParts(ctx context.Context, u teleplay.ResumableUpload) (d teleplay.UploadedDocument, err error) {
	err = w.request(ctx, "join"+u.MIME, func() { d.ID = w.addDocument(w.parts[u.Random]) })
	return d, err
}

func (w *world) Has(f teleplay.File) bool { return int64(len(w.atHome(f))) == f.Size }

func (w *world) Open(_ context.Context, f teleplay.File) io.ReaderAt {
	return bytes.NewReader(w.atHome(f))
}

func (w *world) atHome(f teleplay.File) (content []byte) {
	for _, s := range f.Posts() {
		content = append(content, w.disk[s.Key()]...)
	}
	return content
}

func (w *world) Nodes() ([]string, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.nodes, !w.joining
}

// add adds a file with a hash, and with segments of these sizes. Its documents have the ids of their posts.
func (w *world) add(sizes ...int64) teleplay.File {
	var segments []teleplay.Segment
	var content []byte
	for _, size := range sizes {
		b := make([]byte, size)
		rand.NewChaCha8([32]byte{byte(len(w.documents))}).Read(b)
		document := w.addDocument(b)
		segments, content = append(segments, teleplay.Segment{Message: w.addPost(document, ""), Document: document, Size: size}), append(content, b...)
	}
	f := teleplay.File{User: w.user, Name: fmt.Sprint(len(w.contents), ".zip"), Kind: "document", MIME: "application/zip"}.WithSegments(segments)
	f = must(w.db.AddFile(w.t.Context(), teleplay.Upload{File: f, Document: f.Document, Chat: person, Source: f.Message, Random: f.Document}))
	must(w.db.Sources.SetHash(w.t.Context(), f, hashOf(content)))
	w.contents[f.ID] = content
	return f
}

func hashOf(content []byte) string {
	var h fingerprint.Hasher
	h.Write(content)
	return h.Hash()
}

func (w *world) keep(f teleplay.File) teleplay.File {
	for _, s := range f.Posts() {
		w.disk[s.Key()] = slices.Clone(w.documents[s.Document])
	}
	return f
}

func (w *world) deletePost(channel int64, message int32) { w.channels[channel][message-1].Media = nil }

func (w *world) now(f teleplay.File) teleplay.File {
	return must(w.db.Moves.Files(w.t.Context(), []int32{f.ID}))[0].File
}

func (w *world) start(channel int64) { check(w.Start(w.t.Context(), channel)) }

func (w *world) wantStatus(state move.State, moved, left, lost int) move.Status {
	w.t.Helper()
	s := must(w.Status(w.t.Context()))
	if s.State != state || s.Moved != moved || s.Left != left || s.Lost != lost {
		w.t.Fatalf("the status is %+v, want %s with %d moved, %d left and %d lost", s, state, moved, left, lost)
	}
	return s
}

// wantPosted checks that the current channel has exactly the posts of these files, with their bytes and captions.
func (w *world) wantPosted(files ...teleplay.File) {
	w.t.Helper()
	for _, message := range must(w.db.ChannelDeletes(w.t.Context(), 100)) {
		w.deletePost(w.current, message)
	}
	unused := len(slices.DeleteFunc(slices.Clone(w.channels[w.current]), func(p teleplay.Post) bool { return p.Media == nil }))
	for _, f := range files {
		var content []byte
		sets := map[int64]bool{}
		f = w.now(f)
		for i, s := range f.Posts() {
			if s.Address.Channel != w.current {
				w.t.Fatalf("%s has the post %+v", f.Name, s)
			}
			note, _ := w.channels[w.current][s.Address.Message-1].Note()
			namesPost := note.Document == s.Document && (s.Message <= 0 || note.Key == s.Key())
			namesWholeFile := f.Segments == nil && note.Name == f.Name
			namesSegment := f.Segments != nil && note.Segment.Number == i+1 && note.Segment.Count == len(f.Segments)
			if !namesPost || note.Owner != person || note.Hash != hashOf(w.contents[f.ID]) || (!namesWholeFile && !namesSegment) {
				w.t.Errorf("the post %+v of %s has the note %+v", s, f.Name, note)
			}
			content, sets[note.Segment.Set], unused = append(content, w.documents[s.Document]...), true, unused-1
		}
		if !bytes.Equal(content, w.contents[f.ID]) || len(sets) != 1 || !f.Missing.IsZero() {
			w.t.Errorf("the file %+v is missing, or has other bytes, or the sets %v", f, sets)
		}
	}
	if unused != 0 {
		w.t.Errorf("the channel has %d posts that no file has", unused)
	}
}

func (w *world) wantNotices(count int) {
	w.t.Helper()
	check(w.db.PostChecks.TellOwners(w.t.Context(), 0, 0, 1, func(*texts.Language, []string, int) string { return "missing" }))
	notices := slices.DeleteFunc(must(w.db.UnsentReplies(w.t.Context(), 100)), func(o teleplay.Owed) bool { return o.Message > 0 })
	if len(notices) != count {
		w.t.Errorf("the bot has the notices %+v, want %d", notices, count)
	}
}
