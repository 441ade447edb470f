package store_test

import (
	"context"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func postsOf(segments ...teleplay.Segment) (ids []int32, posts []teleplay.Post) {
	for _, s := range segments {
		ids = append(ids, s.Message)
		posts = append(posts, teleplay.Post{Update: teleplay.Update{Message: s.Message, Media: &teleplay.Media{Document: s.Document, Size: s.Size}}})
	}
	return ids, posts
}

// Each way to read a file returns its segments, also after a restore. All its posts are deleted with it.
func TestSegments(t *testing.T) { catalogtest.Run(t, testSegments) }

func testSegments(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	segments := catalogtest.SegmentsFrom(1000, teleplay.MaxSegments)
	film, small := check.Must(tc.AddSegmented(t, tc.A, "film.mkv", segments))(t), tc.NewFile(t, tc.A, "small.mkv", 0)
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Overwrite(ctx, restored))

	_, playlist, err := tc.Playlist(ctx, tc.A, 0, false, 9)
	check.OK(t, err)
	for _, files := range [][]teleplay.File{
		{check.Must(tc.File(ctx, tc.A, film.ID))(t), check.Must(tc.File(ctx, tc.A, small.ID))(t)},
		playlist,
		check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Sort: "name", Asc: true}))(t).Files,
		check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t).Files,
	} {
		check.Equal(t, files[0].Segments, segments)
		check.Equal(t, files[0], files[0].WithSegments(segments))
		check.Equal(t, files[1].Segments, []teleplay.Segment(nil))
	}
	check.Equal(t, check.Must(tc.NewestFilePost(ctx))(t), int32(1255))
	check.Equal(t, check.Must(tc.DocumentIn(ctx, 1255))(t), segments[0].Document)
	check.Equal(t, check.Must(tc.DocumentIn(ctx, 1000))(t), segments[255].Document)

	check.OK(t, tc.TrashFile(ctx, tc.A, film.ID))
	check.Equal(t, len(check.Must(tc.ChannelDeletes(ctx, 999))(t)), 0)
	check.OK(t, tc.EmptyTrash(ctx, tc.A))
	ids, _ := postsOf(segments...)
	slices.Sort(ids)
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 999))(t), ids)
}

// A post belongs to one file, so deleting a file never takes bytes from another one.
func TestPostsHaveOneFile(t *testing.T) { catalogtest.Run(t, testPostsHaveOneFile) }

func testPostsHaveOneFile(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	single := tc.NewFile(t, tc.A, "single", 0)
	film := check.Must(tc.AddSegmented(t, tc.A, "film", catalogtest.SegmentsFrom(1000, 3)))(t)
	for _, taken := range [][]teleplay.Segment{
		catalogtest.SegmentsFrom(1000, 1), catalogtest.SegmentsFrom(998, 3), catalogtest.SegmentsFrom(single.Message, 2),
	} {
		_, err := tc.AddSegmented(t, tc.B, "other", taken)
		check.Error(t, err, teleplay.ErrConflict, "already_stored")
	}
	check.Error(t, setPosts(ctx, tc.DB, tc.A, single.ID, catalogtest.SegmentsFrom(999, 2)), teleplay.ErrConflict, "already_stored")
	for _, invalid := range [][]teleplay.Segment{
		catalogtest.SegmentsFrom(2000, 257), slices.Repeat(catalogtest.SegmentsFrom(2000, 1), 2), {{Message: 2000, Size: 1}, {Message: 2001}},
	} {
		_, err := tc.AddSegmented(t, tc.B, "other", invalid)
		check.Error(t, err, teleplay.ErrInvalid, "")
	}

	check.OK(t, setPosts(ctx, tc.DB, tc.A, film.ID, film.Segments[1:2]))
	check.OK(t, setPosts(ctx, tc.DB, tc.A, single.ID, []teleplay.Segment{film.Segments[0], film.Segments[2]}))
	check.Equal(t, check.Must(tc.File(ctx, tc.A, film.ID))(t).Posts(), film.Segments[1:2])
	check.OK(t, tc.PurgeFile(ctx, tc.A, single.ID))
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 9))(t), []int32{1000, 1002})
}

// A file is missing while any of its segments is.
func TestMissingSegments(t *testing.T) { catalogtest.Run(t, testMissingSegments) }

func testMissingSegments(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	film := check.Must(tc.AddSegmented(t, tc.A, "film", catalogtest.SegmentsFrom(1000, 3)))(t)
	ids, posts := postsOf(film.Segments...)
	missing := func() bool { return len(check.Must(tc.MissingFiles(ctx))(t)) == 1 }
	check.Equal(t, len(check.Must(tc.ComparePosts(ctx, 1, 2000, posts))(t)), 0)
	check.Equal(t, missing(), false)

	rev := tc.RevOf(t, tc.A)
	_, replaced := postsOf(teleplay.Segment{Message: ids[2], Document: 5})
	check.OK(t, tc.MarkMissing(ctx, ids[1:], replaced))
	check.Equal(t, missing(), true)
	check.OK(t, tc.MarkMissing(ctx, ids[:2], posts))
	check.Equal(t, missing(), true)
	check.OK(t, tc.MarkMissing(ctx, ids[2:], posts))
	check.Equal(t, missing(), false)
	check.Equal(t, len(tc.EventsSince(t, tc.A, rev)), 2)
}

// Files are duplicates only if all their segments are.
func TestDuplicateSegments(t *testing.T) { catalogtest.Run(t, testDuplicateSegments) }

func testDuplicateSegments(t *testing.T, tc *catalogtest.Catalog) {
	add := func(name string, documents ...int64) {
		u := tc.NextUpload(tc.A, name)
		segments := catalogtest.SegmentsFrom(10*u.File.Message, len(documents))
		for i := range segments {
			segments[i].Document = documents[i]
		}
		u.File, u.Document = u.File.WithSegments(segments), documents[0]
		check.Must(tc.AddFile(t.Context(), u))(t)
	}
	add("film", 1, 2)
	add("its beginning", 1)
	add("another end", 1, 3)
	add("again", 1, 2)
	groups := check.Must(tc.Duplicates(t.Context(), tc.A, 1, 9))(t)
	check.Equal(t, len(groups), 1)
	check.Equal(t, catalogtest.FileNames(groups[0]), []string{"film", "again"})
}

// A piece that is sent again is found in its file. It replaces a lost post, or can be kept as a file of its own.
func TestSegmentSentAgain(t *testing.T) { catalogtest.Run(t, testSegmentSentAgain) }

func testSegmentSentAgain(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	film := check.Must(tc.AddSegmented(t, tc.A, "film.mkv", catalogtest.SegmentsFrom(1000, 3)))(t)
	piece := film.Segments[1]
	check.Equal(t, check.Must(tc.Duplicate(ctx, tc.A, piece.Document))(t).ID, film.ID)
	_, err := tc.Duplicate(ctx, tc.B, piece.Document)
	check.Error(t, err, teleplay.ErrNotFound, "")
	has := func() bool {
		_, has, err := tc.HasDocument(ctx, 1001, piece.Document)
		check.OK(t, err)
		return has
	}
	check.Equal(t, has(), true)

	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 1001, Message: 90, Twin: piece.Message}))
	u := check.Must(tc.DuplicateUpload(ctx, tc.A, 1001, 90))(t)
	check.Equal(t, []any{u.File.Name, u.File.Kind, u.File.Posts(), u.Document},
		[]any{"film.mkv.002", teleplay.Document, []teleplay.Segment{piece}, piece.Document})

	check.OK(t, tc.MarkMissing(ctx, []int32{1000, 1001}, nil))
	check.Equal(t, has(), false)
	u = tc.NextUpload(tc.A, "film.mkv.002")
	u.Replaces, u.Document = film.ID, piece.Document
	check.Equal(t, check.Must(tc.AddFile(ctx, u))(t).Missing.IsZero(), false)
	found := teleplay.Recovered{Upload: tc.NextUpload(tc.A, "film.mkv.003"), Owner: 1001}
	found.Document = film.Segments[2].Document
	check.Equal(t, check.Must(tc.AddRecovered(ctx, []teleplay.Recovered{found}, 0))(t), []bool{false})

	film.Segments[1].Message, film.Segments[2].Message = u.File.Message, found.File.Message
	repaired := check.Must(tc.File(ctx, tc.A, film.ID))(t)
	check.Equal(t, []any{repaired.Segments, repaired.Message, repaired.Missing.IsZero()}, []any{film.Segments, film.Message, true})
}

// setPosts gives a file other posts.
func setPosts(ctx context.Context, d *catalog.DB, user, file int32, segments []teleplay.Segment) error {
	return d.Write(ctx, "set posts", func(t *store.Tx) error { return t.SetPosts(user, file, segments) })
}
