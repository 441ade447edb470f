package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Two posts whose hashes give the same number get different ones, and keep them after their files are gone.
func TestPostNumbers(t *testing.T) { catalogtest.Run(t, testPostNumbers) }

func testPostNumbers(t *testing.T, tc *catalogtest.Catalog) {
	var first, second int32
	for seen := map[int32]int32{}; first == 0; {
		second++
		number := posts.NewKey(catalogtest.ForeignChannel, second, 9, 0).Number
		first, seen[number] = seen[number], second
	}
	a := tc.NumberedPost(t, catalogtest.ForeignChannel, first, 9)
	check.Equal(t, a.Key(), posts.NewKey(catalogtest.ForeignChannel, first, 9, 0))
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, tc.FileOfPosts(t, "a.mkv", a).ID))

	b := tc.NumberedPost(t, catalogtest.ForeignChannel, second, 9)
	check.Equal(t, b.Key(), posts.NewKey(catalogtest.ForeignChannel, second, 9, 1))
	check.Equal(t, tc.NumberedPost(t, catalogtest.ForeignChannel, first, 9), a)
	check.Equal(t, tc.NumberedPost(t, catalogtest.ForeignChannel, second, 9), b)
}

func TestFilesHaveAddresses(t *testing.T) { catalogtest.Run(t, testFilesHaveAddresses) }

func testFilesHaveAddresses(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	post := func(id int32) teleplay.Segment { return tc.NumberedPost(t, catalogtest.ForeignChannel, id, -int64(id)) }
	want := [][]teleplay.Segment{{post(501)}, {{Message: 501, Document: 9, Size: 5}}, {post(2), post(3)}, {{Message: 7, Size: 5}, {Message: 8, Size: 5}}}
	for _, segments := range want {
		tc.FileOfPosts(t, "film.mkv", segments...)
	}
	files := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Asc: true}))(t).Files
	for i, segments := range want {
		check.Equal(t, files[i].Posts(), segments)
		check.Equal(t, files[i].Address, segments[0].Address)
		for _, s := range segments {
			s.Size = 0
			check.Equal(t, check.Must(tc.Locate(ctx, s.Key()))(t), s)
			check.Equal(t, check.Must(tc.Locate(ctx, posts.Key{Number: s.Message}))(t), s)
			_, err := tc.Locate(ctx, posts.Key{Number: s.Message, Tag: s.Address.Tag + 1})
			check.Error(t, err, teleplay.ErrNotFound, "")
		}
	}

	replacement := []teleplay.Segment{tc.NumberedPost(t, catalogtest.ForeignChannel, 501, 10)}
	tc.InTransaction(t, func(tx *store.Tx) error { return tx.SetPosts(tc.A, files[0].ID, replacement) })
	check.Equal(t, check.Must(tc.File(ctx, tc.A, files[0].ID))(t).Posts(), replacement)
	_, err := tc.Locate(ctx, want[0][0].Key())
	check.Error(t, err, teleplay.ErrNotFound, "")
}
