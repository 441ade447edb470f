package channels_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func postWith(id int32, document int64) teleplay.Post {
	return teleplay.Post{Update: teleplay.Update{Message: id, Media: &teleplay.Media{Document: document}}}
}

// An attached and a stored file have the same message id and the same document.
func TestAttachedBesideStored(t *testing.T) { catalogtest.Run(t, testAttachedBesideStored) }

func testAttachedBesideStored(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	attached := tc.FileOfPosts(t, "film.mkv", tc.NumberedPost(t, catalogtest.ForeignChannel, 502, 9))
	_, err := tc.Duplicate(ctx, tc.A, 9)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(tc.NewestFilePost(ctx))(t), int32(0))

	stored := tc.NewFile(t, tc.A, "film.mkv", 0)
	check.Equal(t, stored.Message, attached.Address.Message)
	check.Equal(t, len(check.Must(tc.Duplicates(ctx, tc.A, 1, 9))(t)), 0)
	checks := tc.PostChecks
	check.Equal(t, check.Must(checks.PostsFrom(ctx, 1, 9))(t), []int32{502})
	check.Equal(t, check.Must(checks.Addresses(ctx, []int32{502, attached.Message}))(t), map[int32]posts.Address{attached.Message: attached.Address})
	check.Must(tc.ComparePosts(ctx, 1, 999, nil))(t)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, attached.ID))(t).Missing.IsZero(), true)

	check.OK(t, tc.MarkMissing(ctx, []int32{502, attached.Message}, []teleplay.Post{postWith(502, 9)}))
	_, lastCopies, err := tc.Keeps.Gone(ctx)
	check.OK(t, err)
	check.Equal(t, lastCopies[0].Posts(), attached.Posts())

	check.OK(t, tc.PurgeFile(ctx, tc.A, attached.ID))
	check.Equal(t, len(check.Must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

func TestAttachedPieces(t *testing.T) { catalogtest.Run(t, testAttachedPieces) }

func testAttachedPieces(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	add := func(name string, s teleplay.Segment) teleplay.File {
		f := tc.FileOfPosts(t, name, s)
		tc.InTransaction(t, func(tx *store.Tx) (err error) {
			f, err = chat.AddPiece(tx, f, teleplay.Upload{})
			return err
		})
		return f
	}
	first, last, foreign := tc.NumberedPost(t, catalogtest.ForeignChannel, 1, 1), tc.NumberedPost(t,
		catalogtest.ForeignChannel, 2, 2), tc.NumberedPost(t, catalogtest.ForeignChannel-1, 2, 2)
	first.Size = 2000 << 20
	piece := add("Film.mkv.001", first)
	add("Film.mkv.002", foreign)
	tc.NewFile(t, tc.A, "Film.mkv.002", 0)
	check.Equal(t, len(check.Must(tc.SegmentSets.Of(ctx, tc.A, piece.ID))(t).Files), 1)

	joined := add("Film.mkv.002", last)
	check.Equal(t, joined.Segments, []teleplay.Segment{first, last})
	for i, piece := range check.Must(tc.SegmentSets.Separate(ctx, tc.A, joined.ID))(t) {
		check.Equal(t, check.Must(tc.File(ctx, tc.A, piece.ID))(t).Posts(), joined.Segments[i:i+1])
		check.OK(t, tc.PurgeFile(ctx, tc.A, piece.ID))
	}
	check.OK(t, tc.PurgeFile(ctx, tc.A, tc.FileOfPosts(t, "Film.mkv", first, last).ID))
	check.Equal(t, len(check.Must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

// No job gets an attached file before it is opened, also in a restored library.
func TestUnopenedFiles(t *testing.T) { catalogtest.Run(t, testUnopenedFiles) }

func testUnopenedFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx, unopened, videos := t.Context(), tc.Unopened, []teleplay.FileKind{teleplay.Video}
	jobsIn := func(queue tasks.Tasks) (jobs string) {
		for _, job := range []string{"contents", "frame", "thumbnail"} {
			f, _, _, err := queue.NextTask(ctx, job, true)
			if check.OK(t, err); f.ID != 0 {
				jobs += job + ";"
			}
		}
		return jobs
	}
	check.OK(t, tc.RegisterJob(ctx, "contents", 1, videos))
	f := tc.FileOfPosts(t, "film.mkv", tc.NumberedPost(t, catalogtest.ForeignChannel, 1, 9))
	check.OK(t, tc.RegisterJob(ctx, "frame", 1, videos))
	check.OK(t, tc.Frames.RepeatFailed(ctx, "frame", 1))
	check.Equal(t, len(check.Must(unopened.ThumbsDue(ctx, []int64{catalogtest.ForeignChannel}, 9))(t)), 0)
	due := check.Must(unopened.ThumbsDue(ctx, nil, 9))(t)
	check.OK(t, unopened.SetThumbs(ctx, due, [][]byte{[]byte("jpeg")}))
	check.Equal(t, string(check.Must(tc.Thumb(ctx, tc.A, f.ID))(t).Bytes), "jpeg")
	check.Equal(t, jobsIn(tc.Tasks), "")

	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{}))
	restored, _ := tc.RestoreCopy(t, path)
	check.Equal(t, jobsIn(restored.Tasks), "")
	check.Equal(t, check.Must(restored.Unopened.ThumbsDue(ctx, nil, 9))(t), due)
	check.Equal(t, check.Must(restored.File(ctx, tc.A, f.ID))(t).Posts(), f.Posts())

	check.OK(t, unopened.Open(ctx, f))
	check.Equal(t, jobsIn(tc.Tasks), "contents;frame;")
	check.OK(t, unopened.SetThumbs(ctx, due, [][]byte{[]byte("too late")}))
	check.Equal(t, string(check.Must(tc.Thumb(ctx, tc.A, f.ID))(t).Bytes), "jpeg")
	check.OK(t, restored.Unopened.Open(ctx, f))
	check.Equal(t, jobsIn(restored.Tasks), "thumbnail;")
}

// A rebuild takes three posts for a person's. One is purged, and one turns out to be the bot's.
func TestRecoveredAttachedFiles(t *testing.T) { catalogtest.Run(t, testRecoveredAttachedFiles) }

func testRecoveredAttachedFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	var found []teleplay.Recovered
	for i, name := range []string{"claimed", "kept", "purged"} {
		f := teleplay.File{Name: name, Kind: teleplay.Video, Size: 5, Date: tc.Clock.Now(), Address: posts.Address{Message: 501 + int32(i), Attached: true}}
		found = append(found, teleplay.Recovered{Upload: teleplay.Upload{File: f, Document: 9}})
	}
	check.Equal(t, check.Must(tc.AddRecovered(ctx, found, 1001))(t), []bool{true, true, true})
	list := func() []teleplay.File {
		return check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Sort: "name", Asc: true}))(t).Files
	}
	check.OK(t, tc.PurgeFile(ctx, tc.A, list()[2].ID))
	check.Must(tc.SaveProgress(ctx, tc.A, list()[0].ID, teleplay.ProgressUpdate{Position: 42}))(t)
	check.Equal(t, tc.NewFile(t, tc.A, "stored", 0).Progress.Position, 42.0)
	check.Equal(t, catalogtest.FileNames(list()), []string{"kept", "stored"})

	check.Equal(t, len(check.Must(tc.ComparePosts(ctx, 1, 999, []teleplay.Post{postWith(501, 9), postWith(502, 10), postWith(503, 9)}))(t)), 0)
	check.Equal(t, catalogtest.FileNames(check.Must(tc.MissingFiles(ctx))(t)), []string{"kept"})

	tc.FileOfPosts(t, "of another channel", tc.NumberedPost(t, catalogtest.ForeignChannel, 7, 9))
	reader := check.Must(catalog.OpenReader(ctx, tc.URL))(t)
	defer reader.Close()
	check.Equal(t, check.Must(reader.Owners(ctx))(t), map[int32]int64{501: 1001, -501: 0, -502: 1001, -503: 0})
}

func TestUploadIgnoresAttachedFile(t *testing.T) { catalogtest.Run(t, testUploadIgnoresAttachedFile) }

func testUploadIgnoresAttachedFile(t *testing.T, tc *catalogtest.Catalog) {
	tc.FileOfPosts(t, "attached.mkv", tc.NumberedPost(t, catalogtest.ForeignChannel, 1, 9))
	stored := tc.NewFile(t, tc.A, "stored.mkv", 0)
	originals := []sources.File{{Source: "attached.mkv", Size: stored.Size}, {Source: "stored.mkv", Size: stored.Size}}
	results := check.Must(tc.Sources.Check(t.Context(), tc.A, 0, originals, false))(t)
	check.Equal(t, []int32{results[0].File, results[1].File}, []int32{0, stored.ID})
}
