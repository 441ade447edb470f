package catalogtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/channels"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// ForeignChannel is the Telegram id of the channel that tests attach.
const ForeignChannel = -1_000_000_000_077

// Attached is a channel that the user A has attached.
type Attached struct {
	attach.Channel
	Part    *channels.Channels
	T       *testing.T
	Catalog *Catalog
}

func (tc *Catalog) AttachChannel(t *testing.T) Attached {
	t.Helper()
	part := tc.Channels
	return Attached{check.Must(part.Attach(t.Context(), tc.A, attach.Request{TelegramID: ForeignChannel}, "Films"))(t), part, t, tc}
}

// ChannelPost returns a post whose document has its size as its id.
func ChannelPost(id int32, name string, size int64) attach.Post {
	u := teleplay.Update{Message: id, Date: time.Unix(1e9, 0), Media: &teleplay.Media{FileName: name, Document: size, Size: size, Thumb: true}}
	return attach.Post{Update: u, File: new(ingest.NamedUpload(name, u.Media, teleplay.Stored{Date: u.Date}))}
}

func (c Attached) Apply(b attach.Batch) {
	c.T.Helper()
	c.Catalog.Clock.Advance(time.Second)
	check.OK(c.T, c.Part.Apply(c.T.Context(), c.User, c.ID, b))
}

func (c Attached) Post(posts ...attach.Post) {
	c.T.Helper()
	c.Apply(attach.Batch{Posts: posts})
}

// Want checks the names of all files that the user A sees, and returns them in this order.
func (c Attached) Want(names ...string) []teleplay.File {
	c.T.Helper()
	files := check.Must(c.Catalog.Files(c.T.Context(), c.User, teleplay.FileQuery{}))(c.T).Files
	slices.SortFunc(files, func(a, b teleplay.File) int { return strings.Compare(a.Name, b.Name) })
	check.Equal(c.T, fmt.Sprint(FileNames(files)), fmt.Sprint(names))
	return files
}

func (c Attached) Detach() {
	check.OK(c.T, c.Part.RemoveDetached(c.T.Context(), check.Must(c.Part.Detach(c.T.Context(), c.User, c.ID))(c.T)))
}

func (c Attached) Followed() attach.Followed {
	return check.Must(c.Part.Followed(c.T.Context()))(c.T)[0]
}

// WantSame checks that a file still has its name and its bytes.
func (c Attached) WantSame(f teleplay.File, missing bool) {
	c.T.Helper()
	got := check.Must(c.Catalog.File(c.T.Context(), f.User, f.ID))(c.T)
	check.Equal(c.T, []any{got.Name, got.Posts(), !got.Missing.IsZero()}, []any{f.Name, f.Posts(), missing})
}

// MoveToStorage gives a file a post of the bot.
func (c Attached) MoveToStorage(f teleplay.File, message int32) {
	check.OK(c.T, c.Catalog.Bind(c.T.Context(), 7, -1001700000001, nil))
	check.OK(c.T, c.Part.DB.Write(c.T.Context(), "move", func(t *store.Tx) error { return t.MovePost(f.Message, message, f.Document) }))
}

// NumberedPost returns an attached post of 1 MiB.
func (tc *Catalog) NumberedPost(t *testing.T, channel int64, message int32, document int64) (s teleplay.Segment) {
	t.Helper()
	tc.InTransaction(t, func(tx *store.Tx) (err error) {
		s, err = tx.NumberPost(posts.Address{Channel: channel, Message: message, Attached: true}, document)
		return err
	})
	s.Size = 1 << 20
	return s
}

// FileOfPosts adds a file with a thumbnail to the root folder of the user A.
func (tc *Catalog) FileOfPosts(t *testing.T, name string, segments ...teleplay.Segment) teleplay.File {
	t.Helper()
	f := tc.NextUpload(tc.A, name).File.WithSegments(segments)
	f.Created, f.Updated = f.Date, f.Date
	tc.InTransaction(t, func(tx *store.Tx) (err error) {
		if f.ID, err = tx.NewID("files"); err != nil {
			return err
		}
		if _, err = tx.InsertFile(f, teleplay.Upload{Document: f.Document, Thumb: true}); err != nil {
			return err
		}
		return tx.Announce(f.User, "file", "added", f.ID)
	})
	return check.Must(tc.File(t.Context(), tc.A, f.ID))(t)
}
