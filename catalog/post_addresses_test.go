package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
)

const foreignChannel = -1_000_000_000_077

func TestPostAddresses(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"numbers": testPostNumbers,
		"files":   testFilesHaveAddresses,
	})
}

func (tc *testCatalog) inTransaction(t *testing.T, f func(*store.Tx) error) {
	t.Helper()
	ok(t, tc.Parts().Write(t.Context(), "test", f))
}

// numberedPost returns an attached post of 1 MiB.
func (tc *testCatalog) numberedPost(t *testing.T, channel int64, message int32, document int64) (s teleplay.Segment) {
	t.Helper()
	tc.inTransaction(t, func(tx *store.Tx) (err error) {
		s, err = tx.NumberPost(posts.Address{Channel: channel, Message: message, Attached: true}, document)
		return err
	})
	s.Size = 1 << 20
	return s
}

// fileOfPosts adds a file with a thumbnail to the root folder of the user a.
func (tc *testCatalog) fileOfPosts(t *testing.T, name string, segments ...teleplay.Segment) teleplay.File {
	t.Helper()
	f := tc.upload(tc.a, name).File.WithSegments(segments)
	f.Created, f.Updated = f.Date, f.Date
	tc.inTransaction(t, func(tx *store.Tx) (err error) {
		if f.ID, err = tx.NewID("files"); err != nil {
			return err
		}
		if _, err = tx.InsertFile(f, teleplay.Upload{Document: f.Document, Thumb: true}); err != nil {
			return err
		}
		return tx.Announce(f.User, "file", "added", f.ID)
	})
	return must(tc.File(t.Context(), tc.a, f.ID))(t)
}

// Two posts whose hashes give the same number get different ones, and keep them after their files are gone.
func testPostNumbers(t *testing.T, tc *testCatalog) {
	var first, second int32
	for seen := map[int32]int32{}; first == 0; {
		second++
		number := posts.NewKey(foreignChannel, second, 9, 0).Number
		first, seen[number] = seen[number], second
	}
	a := tc.numberedPost(t, foreignChannel, first, 9)
	equal(t, a.Key(), posts.NewKey(foreignChannel, first, 9, 0))
	ok(t, tc.PurgeFile(t.Context(), tc.a, tc.fileOfPosts(t, "a.mkv", a).ID))

	b := tc.numberedPost(t, foreignChannel, second, 9)
	equal(t, b.Key(), posts.NewKey(foreignChannel, second, 9, 1))
	equal(t, tc.numberedPost(t, foreignChannel, first, 9), a)
	equal(t, tc.numberedPost(t, foreignChannel, second, 9), b)
}

func testFilesHaveAddresses(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	post := func(id int32) teleplay.Segment { return tc.numberedPost(t, foreignChannel, id, -int64(id)) }
	want := [][]teleplay.Segment{{post(501)}, {{Message: 501, Document: 9, Size: 5}}, {post(2), post(3)}, {{Message: 7, Size: 5}, {Message: 8, Size: 5}}}
	for _, segments := range want {
		tc.fileOfPosts(t, "film.mkv", segments...)
	}
	files := must(tc.Files(ctx, tc.a, teleplay.FileQuery{Asc: true}))(t).Files
	for i, segments := range want {
		equal(t, files[i].Posts(), segments)
		equal(t, files[i].Address, segments[0].Address)
		for _, s := range segments {
			s.Size = 0
			equal(t, must(tc.Parts().Locate(ctx, s.Key()))(t), s)
			equal(t, must(tc.Parts().Locate(ctx, posts.Key{Number: s.Message}))(t), s)
			_, err := tc.Parts().Locate(ctx, posts.Key{Number: s.Message, Tag: s.Address.Tag + 1})
			wantErr(t, err, teleplay.ErrNotFound, "")
		}
	}

	replacement := []teleplay.Segment{tc.numberedPost(t, foreignChannel, 501, 10)}
	tc.inTransaction(t, func(tx *store.Tx) error { return tx.SetPosts(tc.a, files[0].ID, replacement) })
	equal(t, must(tc.File(ctx, tc.a, files[0].ID))(t).Posts(), replacement)
	_, err := tc.Parts().Locate(ctx, want[0][0].Key())
	wantErr(t, err, teleplay.ErrNotFound, "")
}
