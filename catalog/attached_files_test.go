package catalog_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/posts"
)

func TestAttachedFiles(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"beside stored ones": testAttachedBesideStored,
		"recovered":          testRecoveredAttachedFiles,
		"uploads":            testUploadIgnoresAttachedFile,
		"pieces":             testAttachedPieces,
		"unopened":           testUnopenedFiles,
	})
}

func postWith(id int32, document int64) teleplay.Post {
	return teleplay.Post{Update: teleplay.Update{Message: id, Media: &teleplay.Media{Document: document}}}
}

// An attached and a stored file have the same message id and the same document.
func testAttachedBesideStored(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	attached := tc.fileOfPosts(t, "film.mkv", tc.numberedPost(t, foreignChannel, 502, 9))
	_, err := tc.Duplicate(ctx, tc.a, 9)
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.NewestFilePost(ctx))(t), int32(0))

	stored := tc.file(t, tc.a, "film.mkv", 0)
	equal(t, stored.Message, attached.Address.Message)
	equal(t, len(must(tc.Duplicates(ctx, tc.a, 1, 9))(t)), 0)
	checks := tc.Parts().PostChecks
	equal(t, must(checks.PostsFrom(ctx, 1, 9))(t), []int32{502})
	equal(t, must(checks.Addresses(ctx, []int32{502, attached.Message}))(t), map[int32]posts.Address{attached.Message: attached.Address})
	must(tc.ComparePosts(ctx, 1, 999, nil))(t)
	equal(t, must(tc.File(ctx, tc.a, attached.ID))(t).Missing.IsZero(), true)

	ok(t, tc.MarkMissing(ctx, []int32{502, attached.Message}, []teleplay.Post{postWith(502, 9)}))
	_, lastCopies, err := tc.Parts().Keeps.Gone(ctx)
	ok(t, err)
	equal(t, lastCopies[0].Posts(), attached.Posts())

	ok(t, tc.PurgeFile(ctx, tc.a, attached.ID))
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

func testAttachedPieces(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	add := func(name string, s teleplay.Segment) teleplay.File {
		f := tc.fileOfPosts(t, name, s)
		tc.inTransaction(t, func(tx *store.Tx) (err error) {
			f, err = chat.AddPiece(tx, f, teleplay.Upload{})
			return err
		})
		return f
	}
	first, last, foreign := tc.numberedPost(t, foreignChannel, 1, 1), tc.numberedPost(t, foreignChannel, 2, 2), tc.numberedPost(t, foreignChannel-1, 2, 2)
	first.Size = 2000 << 20
	piece := add("Film.mkv.001", first)
	add("Film.mkv.002", foreign)
	tc.file(t, tc.a, "Film.mkv.002", 0)
	equal(t, len(must(tc.Parts().SegmentSets.Of(ctx, tc.a, piece.ID))(t).Files), 1)

	joined := add("Film.mkv.002", last)
	equal(t, joined.Segments, []teleplay.Segment{first, last})
	for i, piece := range must(tc.Parts().SegmentSets.Separate(ctx, tc.a, joined.ID))(t) {
		equal(t, must(tc.File(ctx, tc.a, piece.ID))(t).Posts(), joined.Segments[i:i+1])
		ok(t, tc.PurgeFile(ctx, tc.a, piece.ID))
	}
	ok(t, tc.PurgeFile(ctx, tc.a, tc.fileOfPosts(t, "Film.mkv", first, last).ID))
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

// No job gets an attached file before it is opened, also in a restored library.
func testUnopenedFiles(t *testing.T, tc *testCatalog) {
	ctx, unopened, videos := t.Context(), tc.Parts().Unopened, []teleplay.FileKind{teleplay.Video}
	jobsIn := func(queue tasks.Tasks) (jobs string) {
		for _, job := range []string{"contents", "frame", "thumbnail"} {
			f, _, _, err := queue.NextTask(ctx, job, true)
			if ok(t, err); f.ID != 0 {
				jobs += job + ";"
			}
		}
		return jobs
	}
	ok(t, tc.RegisterJob(ctx, "contents", 1, videos))
	f := tc.fileOfPosts(t, "film.mkv", tc.numberedPost(t, foreignChannel, 1, 9))
	ok(t, tc.RegisterJob(ctx, "frame", 1, videos))
	ok(t, tc.Parts().Frames.RepeatFailed(ctx, "frame", 1))
	equal(t, len(must(unopened.ThumbsDue(ctx, []int64{foreignChannel}, 9))(t)), 0)
	due := must(unopened.ThumbsDue(ctx, nil, 9))(t)
	ok(t, unopened.SetThumbs(ctx, due, [][]byte{[]byte("jpeg")}))
	equal(t, string(must(tc.Thumb(ctx, tc.a, f.ID))(t).Bytes), "jpeg")
	equal(t, jobsIn(tc.Parts().Tasks), "")

	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{}))
	restored, _ := tc.restoreCopy(t, path)
	equal(t, jobsIn(restored.Parts().Tasks), "")
	equal(t, must(restored.Parts().Unopened.ThumbsDue(ctx, nil, 9))(t), due)
	equal(t, must(restored.File(ctx, tc.a, f.ID))(t).Posts(), f.Posts())

	ok(t, unopened.Open(ctx, f))
	equal(t, jobsIn(tc.Parts().Tasks), "contents;frame;")
	ok(t, unopened.SetThumbs(ctx, due, [][]byte{[]byte("too late")}))
	equal(t, string(must(tc.Thumb(ctx, tc.a, f.ID))(t).Bytes), "jpeg")
	ok(t, restored.Parts().Unopened.Open(ctx, f))
	equal(t, jobsIn(restored.Parts().Tasks), "thumbnail;")
}

// A rebuild takes three posts for a person's. One is purged, and one turns out to be the bot's.
func testRecoveredAttachedFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	var found []teleplay.Recovered
	for i, name := range []string{"claimed", "kept", "purged"} {
		f := teleplay.File{Name: name, Kind: teleplay.Video, Size: 5, Date: tc.clock.Now(), Address: posts.Address{Message: 501 + int32(i), Attached: true}}
		found = append(found, teleplay.Recovered{Upload: teleplay.Upload{File: f, Document: 9}})
	}
	equal(t, must(tc.AddRecovered(ctx, found, 1001))(t), []bool{true, true, true})
	list := func() []teleplay.File {
		return must(tc.Files(ctx, tc.a, teleplay.FileQuery{Sort: "name", Asc: true}))(t).Files
	}
	ok(t, tc.PurgeFile(ctx, tc.a, list()[2].ID))
	must(tc.SaveProgress(ctx, tc.a, list()[0].ID, teleplay.ProgressUpdate{Position: 42}))(t)
	equal(t, tc.file(t, tc.a, "stored", 0).Progress.Position, 42.0)
	equal(t, fileNames(list()), []string{"kept", "stored"})

	equal(t, len(must(tc.ComparePosts(ctx, 1, 999, []teleplay.Post{postWith(501, 9), postWith(502, 10), postWith(503, 9)}))(t)), 0)
	equal(t, fileNames(must(tc.MissingFiles(ctx))(t)), []string{"kept"})

	tc.fileOfPosts(t, "of another channel", tc.numberedPost(t, foreignChannel, 7, 9))
	reader := must(catalog.OpenReader(ctx, tc.url))(t)
	defer reader.Close()
	equal(t, must(reader.Owners(ctx))(t), map[int32]int64{501: 1001, -501: 0, -502: 1001, -503: 0})
}

func testUploadIgnoresAttachedFile(t *testing.T, tc *testCatalog) {
	tc.fileOfPosts(t, "attached.mkv", tc.numberedPost(t, foreignChannel, 1, 9))
	stored := tc.file(t, tc.a, "stored.mkv", 0)
	originals := []sources.File{{Source: "attached.mkv", Size: stored.Size}, {Source: "stored.mkv", Size: stored.Size}}
	results := must(tc.Parts().Sources.Check(t.Context(), tc.a, 0, originals, false))(t)
	equal(t, []int32{results[0].File, results[1].File}, []int32{0, stored.ID})
}
