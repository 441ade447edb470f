package catalog_test

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

// segmentsFrom returns n segments of different sizes, in posts with descending ids down to first.
func segmentsFrom(first int32, n int) (segments []teleplay.Segment) {
	for i := range n {
		post := first + int32(n-1-i)
		segments = append(segments, teleplay.Segment{Message: post, Document: -int64(post) << 40, Size: teleplay.SegmentSize - int64(i)})
	}
	return segments
}

func (tc *testCatalog) addSegmented(t *testing.T, user int32, name string, segments []teleplay.Segment) (teleplay.File, error) {
	u := tc.upload(user, name)
	u.File = u.File.WithSegments(segments)
	return tc.AddFile(t.Context(), u)
}

func postsOf(segments ...teleplay.Segment) (ids []int32, posts []teleplay.Post) {
	for _, s := range segments {
		ids = append(ids, s.Message)
		posts = append(posts, teleplay.Post{Update: teleplay.Update{Message: s.Message, Media: &teleplay.Media{Document: s.Document, Size: s.Size}}})
	}
	return ids, posts
}

// Each way to read a file returns its segments, also after a restore. All its posts are deleted with it.
func testSegments(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	segments := segmentsFrom(1000, teleplay.MaxSegments)
	film, small := must(tc.addSegmented(t, tc.a, "film.mkv", segments))(t), tc.file(t, tc.a, "small.mkv", 0)
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(ctx, restored))

	_, playlist, err := tc.Playlist(ctx, tc.a, 0, false, 9)
	ok(t, err)
	for _, files := range [][]teleplay.File{
		{must(tc.File(ctx, tc.a, film.ID))(t), must(tc.File(ctx, tc.a, small.ID))(t)},
		playlist,
		must(tc.Files(ctx, tc.a, teleplay.FileQuery{Sort: "name", Asc: true}))(t).Files,
		must(tc.FolderView(ctx, tc.a, 0, teleplay.FolderQuery{}))(t).Files,
	} {
		equal(t, files[0].Segments, segments)
		equal(t, files[0], files[0].WithSegments(segments))
		equal(t, files[1].Segments, []teleplay.Segment(nil))
	}
	equal(t, must(tc.NewestFilePost(ctx))(t), int32(1255))
	equal(t, must(tc.DocumentIn(ctx, 1255))(t), segments[0].Document)
	equal(t, must(tc.DocumentIn(ctx, 1000))(t), segments[255].Document)

	ok(t, tc.TrashFile(ctx, tc.a, film.ID))
	equal(t, len(must(tc.ChannelDeletes(ctx, 999))(t)), 0)
	ok(t, tc.EmptyTrash(ctx, tc.a))
	ids, _ := postsOf(segments...)
	slices.Sort(ids)
	equal(t, must(tc.ChannelDeletes(ctx, 999))(t), ids)
}

// A post belongs to one file, so deleting a file never takes bytes from another one.
func testPostsHaveOneFile(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	single := tc.file(t, tc.a, "single", 0)
	film := must(tc.addSegmented(t, tc.a, "film", segmentsFrom(1000, 3)))(t)
	for _, taken := range [][]teleplay.Segment{segmentsFrom(1000, 1), segmentsFrom(998, 3), segmentsFrom(single.Message, 2)} {
		_, err := tc.addSegmented(t, tc.b, "other", taken)
		wantErr(t, err, teleplay.ErrConflict, "already_stored")
	}
	wantErr(t, catalog.SetPosts(ctx, tc.DB, tc.a, single.ID, segmentsFrom(999, 2)), teleplay.ErrConflict, "already_stored")
	for _, invalid := range [][]teleplay.Segment{segmentsFrom(2000, 257), slices.Repeat(segmentsFrom(2000, 1), 2), {{Message: 2000, Size: 1}, {Message: 2001}}} {
		_, err := tc.addSegmented(t, tc.b, "other", invalid)
		wantErr(t, err, teleplay.ErrInvalid, "")
	}

	ok(t, catalog.SetPosts(ctx, tc.DB, tc.a, film.ID, film.Segments[1:2]))
	ok(t, catalog.SetPosts(ctx, tc.DB, tc.a, single.ID, []teleplay.Segment{film.Segments[0], film.Segments[2]}))
	equal(t, must(tc.File(ctx, tc.a, film.ID))(t).Posts(), film.Segments[1:2])
	ok(t, tc.PurgeFile(ctx, tc.a, single.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{1000, 1002})
}

// A file is missing while any of its segments is.
func testMissingSegments(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := must(tc.addSegmented(t, tc.a, "film", segmentsFrom(1000, 3)))(t)
	ids, posts := postsOf(film.Segments...)
	missing := func() bool { return len(must(tc.MissingFiles(ctx))(t)) == 1 }
	equal(t, len(must(tc.ComparePosts(ctx, 1, 2000, posts))(t)), 0)
	equal(t, missing(), false)

	rev := tc.rev(t, tc.a)
	_, replaced := postsOf(teleplay.Segment{Message: ids[2], Document: 5})
	ok(t, tc.MarkMissing(ctx, ids[1:], replaced))
	equal(t, missing(), true)
	ok(t, tc.MarkMissing(ctx, ids[:2], posts))
	equal(t, missing(), true)
	ok(t, tc.MarkMissing(ctx, ids[2:], posts))
	equal(t, missing(), false)
	equal(t, len(tc.eventsSince(t, tc.a, rev)), 2)
}

// Files are duplicates only if all their segments are.
func testDuplicateSegments(t *testing.T, tc *testCatalog) {
	add := func(name string, documents ...int64) {
		u := tc.upload(tc.a, name)
		segments := segmentsFrom(10*u.File.Message, len(documents))
		for i := range segments {
			segments[i].Document = documents[i]
		}
		u.File, u.Document = u.File.WithSegments(segments), documents[0]
		must(tc.AddFile(t.Context(), u))(t)
	}
	add("film", 1, 2)
	add("its beginning", 1)
	add("another end", 1, 3)
	add("again", 1, 2)
	groups := must(tc.Duplicates(t.Context(), tc.a, 1, 9))(t)
	equal(t, len(groups), 1)
	equal(t, fileNames(groups[0]), []string{"film", "again"})
}

// A piece that is sent again is found in its file. It replaces a lost post, or can be kept as a file of its own.
func testSegmentSentAgain(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := must(tc.addSegmented(t, tc.a, "film.mkv", segmentsFrom(1000, 3)))(t)
	piece := film.Segments[1]
	equal(t, must(tc.Duplicate(ctx, tc.a, piece.Document))(t).ID, film.ID)
	_, err := tc.Duplicate(ctx, tc.b, piece.Document)
	wantErr(t, err, teleplay.ErrNotFound, "")
	has := func() bool {
		_, has, err := tc.HasDocument(ctx, 1001, piece.Document)
		ok(t, err)
		return has
	}
	equal(t, has(), true)

	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: 1001, Message: 90, Twin: piece.Message}))
	u := must(tc.DuplicateUpload(ctx, tc.a, 1001, 90))(t)
	equal(t, []any{u.File.Name, u.File.Kind, u.File.Posts(), u.Document}, []any{"film.mkv.002", teleplay.Document, []teleplay.Segment{piece}, piece.Document})

	ok(t, tc.MarkMissing(ctx, []int32{1000, 1001}, nil))
	equal(t, has(), false)
	u = tc.upload(tc.a, "film.mkv.002")
	u.Replaces, u.Document = film.ID, piece.Document
	equal(t, must(tc.AddFile(ctx, u))(t).Missing.IsZero(), false)
	found := teleplay.Recovered{Upload: tc.upload(tc.a, "film.mkv.003"), Owner: 1001}
	found.Document = film.Segments[2].Document
	equal(t, must(tc.AddRecovered(ctx, []teleplay.Recovered{found}, 0))(t), []bool{false})

	film.Segments[1].Message, film.Segments[2].Message = u.File.Message, found.File.Message
	repaired := must(tc.File(ctx, tc.a, film.ID))(t)
	equal(t, []any{repaired.Segments, repaired.Message, repaired.Missing.IsZero()}, []any{film.Segments, film.Message, true})
}
