package uploads_test

import (
	"path"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestUnsentFilesAreUnsafe(t *testing.T) { catalogtest.Run(t, testUnsentFilesAreUnsafe) }

func testUnsentFilesAreUnsafe(t *testing.T, tc *catalogtest.Catalog) {
	o := originalOf("a.mkv", 1)
	f := sendWithoutDoubt(t, tc, o)
	check.OK(t, tc.MarkMissing(t.Context(), []int32{f.Message}, nil))
	check.OK(t, tc.Moves.Enqueue(t.Context(), f.ID))
	wantState(t, tc, tc.A, 0, o.File, sources.Result{State: sources.Present, File: f.ID, HasHash: true, Unsafe: true})
}

func TestMissingFileReturnsToItsPlace(t *testing.T) {
	catalogtest.Run(t, testMissingFileReturnsToItsPlace)
}

func testMissingFileReturnsToItsPlace(t *testing.T, tc *catalogtest.Catalog) {
	ctx, family, o := t.Context(), tc.NewFolder(t, tc.A, "Family", 0), originalOf("Family/a.mkv", 1)
	isMissing := sources.Result{State: sources.New, Missing: true}
	u := check.Must(tc.AddUpload(ctx, o.upload(tc.A)))(t)
	posted := catalogtest.PostOf(u)
	u.Parts, posted.File.Segments = o.parts(), []teleplay.Segment{{Message: 1, Document: 1, Size: o.Size - 1}, {Message: 2, Document: 2, Size: 1}}
	f := check.Must(tc.FinishUpload(ctx, u, posted))(t)
	check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new("Alien.mkv")}))(t)
	check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 40}))(t)
	check.Must(tc.AddLink(ctx, tc.SampleLink("film", tc.A, f.ID, 0)))(t)
	tc.Keep(t, tc.A, athome.Target{File: f.ID})
	check.OK(t, tc.MarkMissing(ctx, []int32{2}, nil))
	wantState(t, tc, tc.A, 0, o.File, isMissing)
	wantState(t, tc, tc.A, 0, originalOf(o.Source, 2).File, doubted(changed(f), sources.Sorted))

	again := sendWithoutDoubt(t, tc, o)
	if again.ID != f.ID || again.Name != "Alien.mkv" || !again.Missing.IsZero() || again.Progress == nil || again.Segments != nil {
		t.Errorf("the file that was sent again is %+v", again)
	}
	check.Equal(t, check.Must(tc.Links(ctx, tc.A))(t)[0].File, f.ID)
	check.Equal(t, check.Must(tc.Keeps.Files(ctx))(t)[0].Message, again.Message)
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32{1})
	wantState(t, tc, tc.A, 0, o.File, hashedPresent(f))

	// It is lost again, and a restore finds the post of a later upload.
	check.OK(t, tc.MarkMissing(ctx, []int32{again.Message}, nil))
	later := teleplay.Recovered{Upload: posted, Sender: teleplay.Person{ID: 1001}, Hash: o.hashed().Hash}
	later.File.Segments, later.File.Message = nil, 3
	check.Must(tc.AddRecovered(ctx, []teleplay.Recovered{later}, 0))(t)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t).Message, int32(3))
	wantPaths(t, tc, tc.A, "Family/Alien.mkv")

	// A member repairs only what the hash proves. The owner also repairs a file from the bot.
	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{CanAdd: true}}))
	ofMember, fromBot := originalOf("Family/b.mkv", 2), originalOf("Family/c.mkv", 3)
	proven, _ := sendOriginal(t, tc, tc.B, ofMember)
	unproven := addFromBot(t, tc, tc.A, family, path.Base(fromBot.Source), string(fromBot.content))
	check.OK(t, tc.MarkMissing(ctx, []int32{proven.Message, unproven.Message}, nil))
	again, _ = sendOriginal(t, tc, tc.B, ofMember)
	check.Equal(t, again.ID, proven.ID)
	again, _ = sendOriginal(t, tc, tc.B, fromBot)
	check.OK(t, tc.PurgeFile(ctx, tc.A, again.ID))
	wantState(t, tc, tc.A, 0, fromBot.File, isMissing)
	check.Equal(t, sendWithoutDoubt(t, tc, fromBot).ID, unproven.ID)
}

func TestUnprovenFileRepairsNoLastCopy(t *testing.T) {
	catalogtest.Run(t, testUnprovenFileRepairsNoLastCopy)
}

func testUnprovenFileRepairsNoLastCopy(t *testing.T, tc *catalogtest.Catalog) {
	blank, kept := originalOf("blank.mkv", 0).with(make([]byte, 600_000), 1), originalOf("kept.mkv", 1)
	for doubt, o := range map[sources.Doubt]original{sources.Zeros: blank, sources.OtherPath: kept} {
		old := addFromBot(t, tc, tc.A, 0, o.Source, string(kept.content))
		if doubt == sources.OtherPath {
			tc.Keep(t, tc.A, athome.Target{File: old.ID})
		}
		check.OK(t, tc.MarkMissing(t.Context(), []int32{old.Message}, nil))
		wantState(t, tc, tc.A, 0, o.File, doubted(changed(old), doubt))
		_, left := sendOriginal(t, tc, tc.A, o)
		check.Equal(t, []any{left, check.Must(tc.File(t.Context(), tc.A, old.ID))(t).Message}, []any{doubt, old.Message})
	}
}
