package catalog_test

import (
	"bytes"
	"path"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// original is a file on a client that tells its login, its dates and its paths.
type original struct {
	sources.File
	content []byte
}

// betweenSamples is a byte of originalOf's content that its fingerprint does not cover.
const betweenSamples = 100_000

// originalOf returns a file of two parts whose bytes are all the same. Its date is that byte.
func originalOf(source string, fill byte) original {
	o := original{File: sources.File{Source: source, Original: teleplay.Original{Login: 1, Path: "/" + source}}}
	return o.with(bytes.Repeat([]byte{fill}, 600_000), int64(fill))
}

// with returns the file with another content and date.
func (o original) with(content []byte, date int64) original {
	o.content, o.Size, o.Modified = content, int64(len(content)), date
	o.Fingerprint, _ = fingerprint.Of(bytes.NewReader(content), o.Size)
	return o
}

// changedBetweenSamples returns the file with one other byte, and with this date.
func (o original) changedBetweenSamples(date int64) original {
	content := slices.Clone(o.content)
	content[betweenSamples]++
	return o.with(content, date)
}

func (o original) from(login int32) original {
	o.Login = login
	return o
}

// movedTo returns the file at another source, and names the old one.
func (o original) movedTo(source, gone string) original {
	o.MovedFrom, o.Gone, o.Source, o.Path = o.Source, gone, source, "/"+source
	return o
}

func (o original) hashed() sources.File {
	var h fingerprint.Hasher
	h.Write(o.content)
	o.Hash = h.Hash()
	return o.File
}

func (o original) parts() (parts []fingerprint.Part) {
	for part := range slices.Chunk(o.content, fingerprint.PartSize) {
		parts = append(parts, fingerprint.PartOf(int64(len(parts))*fingerprint.PartSize, part))
	}
	return parts
}

func (o original) upload(user int32) teleplay.ResumableUpload {
	u := uploadOf(user, 0, o.File)
	u.Original = o.Original
	return u
}

// sendOriginal uploads a file with the wish to replace its earlier version, and returns it with the doubt that is left.
func (tc *testCatalog) sendOriginal(t *testing.T, user int32, o original) (teleplay.File, sources.Doubt) {
	t.Helper()
	u := must(tc.AddUpload(t.Context(), o.upload(user)))(t)
	equal(t, u.File, int32(0))
	u.Parts = o.parts()
	f := tc.finish(t, u)
	u = must(tc.Upload(t.Context(), user, u.ID))(t)
	equal(t, u.Original.Hash, o.hashed().Hash)
	return f, sources.Doubt(u.Doubt)
}

// sendWithoutDoubt is sendOriginal for the first user and a file that leaves no doubt.
func (tc *testCatalog) sendWithoutDoubt(t *testing.T, o original) teleplay.File {
	t.Helper()
	f, doubt := tc.sendOriginal(t, tc.a, o)
	equal(t, doubt, sources.Doubt(""))
	return f
}

func (tc *testCatalog) decide(t *testing.T, o original, replace bool) {
	t.Helper()
	u := o.upload(tc.a)
	u.Replace, u.Confirmed = replace, true
	if u = must(tc.AddUpload(t.Context(), u))(t); u.File == 0 || u.Doubt != "" {
		t.Fatalf("the decision has the upload %+v", u)
	}
}

// wantTrash checks the names in the first user's trash. A replaced file has a star behind its name.
func (tc *testCatalog) wantTrash(t *testing.T, want ...string) {
	t.Helper()
	items, _, err := tc.Trash(t.Context(), tc.a, 1, 100)
	ok(t, err)
	var names []string
	for _, i := range items {
		if names = append(names, i.Name); i.Replaced {
			names[len(names)-1] += "*"
		}
	}
	equal(t, slices.Sorted(slices.Values(names)), want)
}

func hashedPresent(f teleplay.File) sources.Result {
	return sources.Result{State: sources.Present, File: f.ID, HasHash: true}
}

func needingHash(r sources.Result) sources.Result {
	r.NeedsHash = true
	return r
}

func doubted(r sources.Result, d sources.Doubt) sources.Result {
	r.Doubt, r.Stays = d, r.State == sources.Changed
	return r
}

func testNewDateIsComparedByHash(t *testing.T, tc *testCatalog) {
	o := originalOf("Films/a.mkv", 1)
	f := tc.sendWithoutDoubt(t, o)
	tc.wantState(t, tc.a, 0, o.File, hashedPresent(f))
	touched := o.with(o.content, 2)
	for range 2 {
		tc.wantState(t, tc.a, 0, touched.File, needingHash(hashedPresent(f)))
	}
	tc.wantState(t, tc.a, 0, touched.hashed(), hashedPresent(f))
	tc.wantState(t, tc.a, 0, touched.File, hashedPresent(f))

	tc.wantState(t, tc.a, 0, o.changedBetweenSamples(2).hashed(), doubted(changed(f), sources.SameDate))
	completed := o.changedBetweenSamples(3)
	tc.wantState(t, tc.a, 0, completed.hashed(), changed(f))
	next := tc.sendWithoutDoubt(t, completed)
	tc.wantTrash(t, "a.mkv*")

	// The hash outlasts the file, so a deleted download that is completed later is new.
	ok(t, tc.PurgeFile(t.Context(), tc.a, next.ID))
	tc.wantState(t, tc.a, 0, completed.File, sources.Result{State: sources.Deleted, HasHash: true})
	tc.wantState(t, tc.a, 0, completed.changedBetweenSamples(4).hashed(), isNew)

	// What a person deletes has not been replaced, also if it once was.
	_, _, err := tc.Restore(t.Context(), tc.a, []int32{f.ID}, nil)
	ok(t, err)
	tc.clock.advance(time.Second)
	ok(t, tc.TrashFile(t.Context(), tc.a, f.ID))
	tc.wantTrash(t, "a.mkv")
}

func testFileWithoutHash(t *testing.T, tc *testCatalog) {
	o := originalOf("a.mkv", 1)
	f := tc.send(t, tc.a, 0, sources.File{Source: o.Source, Size: o.Size, Fingerprint: o.Fingerprint})
	tc.wantState(t, tc.a, 0, originalOf("a.mkv", 2).from(7).File, changed(f))
	other := o.changedBetweenSamples(2)
	tc.wantState(t, tc.a, 0, other.hashed(), present(f))

	equal(t, must(tc.Parts().Sources.SetHash(t.Context(), f, o.hashed().Hash))(t), "")
	tc.wantState(t, tc.a, 0, other.hashed(), doubted(changed(f), sources.SameDate))
	f.Message++ // the file has got another post while it was read
	_, err := tc.Parts().Sources.SetHash(t.Context(), f, other.hashed().Hash)
	wantErr(t, err, teleplay.ErrNotFound, "")
}

func testPartsOfUploads(t *testing.T, tc *testCatalog) {
	ctx, o := t.Context(), originalOf("a.mkv", 1)
	u := must(tc.AddUpload(ctx, o.upload(tc.a)))(t)
	u.Parts = []fingerprint.Part{originalOf("", 2).parts()[1], o.parts()[1]} // the part was sent again
	must(tc.SaveUpload(ctx, u))(t)
	equal(t, must(tc.AddUpload(ctx, o.upload(tc.a)))(t).Parts, o.parts()[1:])

	// Another date may be another version, so it gets an upload of its own. The library stores equal bytes only once.
	copied := must(tc.AddUpload(ctx, o.with(o.content, 2).upload(tc.a)))(t)
	equal(t, copied.ID != u.ID && copied.Parts == nil, true)
	u.Parts, copied.Parts = o.parts()[:1], o.parts()
	f := tc.finish(t, u)
	equal(t, tc.finish(t, copied).ID, f.ID)
	equal(t, must(tc.ChannelDeletes(ctx, 10))(t), []int32{copied.ID})
	tc.wantState(t, tc.a, 0, o.hashed(), hashedPresent(f))

	// An older version has received the first part.
	o = originalOf("b.mkv", 2)
	u = must(tc.AddUpload(ctx, o.upload(tc.a)))(t)
	u.Parts = o.parts()[1:]
	tc.wantState(t, tc.a, 0, o.hashed(), present(tc.finish(t, u)))
}

func testDoubtfulFilesStayBeside(t *testing.T, tc *testCatalog) {
	ctx, seen := t.Context(), tc.folder(t, tc.a, "Seen", 0)
	for doubt, damage := range map[sources.Doubt]func(original) original{
		sources.Smaller:  func(o original) original { return o.with(o.content[:4096], 9) },
		sources.Zeros:    func(o original) original { return o.with(slices.Concat(o.content[:250_000], make([]byte, 350_000)), 9) },
		sources.SameDate: func(o original) original { return o.with(originalOf("", 2).content, o.Modified) },
	} {
		o := originalOf("Films/"+string(doubt), 1)
		good, bad := tc.sendWithoutDoubt(t, o), damage(o)
		must(tc.ChangeFile(ctx, tc.a, good.ID, teleplay.FileChange{Folder: &seen}))(t)
		must(tc.SaveProgress(ctx, tc.a, good.ID, teleplay.ProgressUpdate{Position: 40}))(t)
		f, left := tc.sendOriginal(t, tc.a, bad)
		equal(t, []any{left, f.Folder}, []any{doubt, seen})
		tc.wantState(t, tc.a, 0, bad.File, doubted(hashedPresent(f), doubt))
		equal(t, must(tc.File(ctx, tc.a, good.ID))(t).Progress.Position, 40.0)

		ok(t, tc.MarkFiles(ctx, tc.a, []int32{good.ID, f.ID}, teleplay.Marks{Favorite: ptr(true)}))
		tc.decide(t, bad, doubt == sources.Smaller)
		tc.wantState(t, tc.a, 0, bad.File, hashedPresent(f))
		equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Progress != nil, doubt == sources.Smaller)
	}
	tc.wantTrash(t, "smaller*")
	tc.wantPaths(t, tc.a, "Seen/smaller", "Seen/zeros", "Seen/zeros", "Seen/same_date", "Seen/same_date")

	// The check knows it in advance if all samples are zeros. A person may decide before the upload.
	o := originalOf("a.mkv", 1)
	good, zeros := tc.sendWithoutDoubt(t, o), o.with(make([]byte, o.Size), 2)
	tc.wantState(t, tc.a, 0, zeros.File, doubted(changed(good), sources.Zeros))
	u := zeros.upload(tc.a)
	u.Confirmed = true
	tc.finish(t, must(tc.AddUpload(ctx, u))(t))
	tc.wantTrash(t, "a.mkv*", "smaller*")

	// A decision also counts if the doubtful file must be sent again.
	cut := zeros.with(o.content[:9], 3)
	f, _ := tc.sendOriginal(t, tc.a, cut)
	ok(t, tc.MarkMissing(ctx, []int32{f.Message}, nil))
	tc.wantState(t, tc.a, 0, cut.File, sources.Result{State: sources.New, Missing: true, Doubt: sources.Smaller})
	u = cut.upload(tc.a)
	u.Confirmed = true
	equal(t, tc.finish(t, must(tc.AddUpload(ctx, u))(t)).ID, f.ID)
	tc.wantTrash(t, "a.mkv*", "a.mkv*", "smaller*")
}

func TestNothingIsReplacedWithoutATrash(t *testing.T) {
	tc := newTestCatalog(t, sqlite(t, true))
	ok(t, tc.Close())
	tc.options.TrashLife = time.Nanosecond
	tc.open(t)
	old := tc.sendWithoutDoubt(t, originalOf("a.mkv", 1))
	tc.wantState(t, tc.a, 0, originalOf("a.mkv", 2).File, doubted(changed(old), sources.NoTrash))
	_, doubt := tc.sendOriginal(t, tc.a, originalOf("a.mkv", 2))
	equal(t, doubt, sources.NoTrash)
	tc.wantPaths(t, tc.a, "a.mkv", "a.mkv")
}

func testTwoLoginsKeepTheirFiles(t *testing.T, tc *testCatalog) {
	const source = "DCIM/IMG_0001.JPG"
	ctx := t.Context()
	password := -must(tc.AddAppPassword(ctx, tc.a, "NAS", []byte("1")))(t).ID
	laptop, nas := originalOf(source, 1), originalOf(source, 2).from(password)
	first := tc.sendWithoutDoubt(t, laptop)
	must(tc.ChangeFile(ctx, tc.a, first.ID, teleplay.FileChange{Name: ptr("Garden.jpg")}))(t)
	second, doubt := tc.sendOriginal(t, tc.a, nas)
	equal(t, doubt, sources.OtherLogin)
	tc.decide(t, nas, false)
	tc.wantPaths(t, tc.a, "DCIM/Garden.jpg", source)
	tc.wantState(t, tc.a, 0, originalOf(source, 3).File, changed(first))
	tc.wantState(t, tc.a, 0, originalOf(source, 3).from(password).File, changed(second))

	// A new login that has had the same content takes a file over, but only from a login that has ended.
	tc.wantState(t, tc.a, 0, nas.from(8).File, hashedPresent(second))
	tc.wantState(t, tc.a, 0, originalOf(source, 3).from(8).File, doubted(changed(second), sources.OtherLogin))
	tc.wantState(t, tc.a, 0, originalOf(source, 3).from(9).File, doubted(changed(second), sources.OtherLogin))
	tc.wantState(t, tc.a, 0, laptop.from(9).File, hashedPresent(first))
	tc.wantState(t, tc.a, 0, originalOf(source, 3).from(9).File, changed(first))

	// A restore ends the sessions, and gives app passwords other ids. Hashes and doubts return.
	cut := nas.with(nas.content[:9], 4)
	third, _ := tc.sendOriginal(t, tc.a, cut)
	tc.sendWithoutDoubt(t, originalOf("b.mkv", 1).from(password))
	other := tc.sendWithoutDoubt(t, originalOf("c.mkv", 1))
	copied := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, copied, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, copied)
	ok(t, tc.Overwrite(ctx, restored))
	password = -must(tc.AppPasswords(ctx, tc.a))(t)[0].ID
	tc.wantState(t, tc.a, 0, cut.from(password).File, doubted(hashedPresent(third), sources.Smaller))
	tc.sendWithoutDoubt(t, originalOf("b.mkv", 2).from(password))
	tc.wantState(t, tc.a, 0, originalOf("c.mkv", 2).from(10).File, changed(other))
}

func testDoubtsInARow(t *testing.T, tc *testCatalog) {
	o := originalOf("a.mkv", 1)
	good := tc.sendWithoutDoubt(t, o)
	must(tc.SaveProgress(t.Context(), tc.a, good.ID, teleplay.ProgressUpdate{Position: 40}))(t)
	for size := range 2 { // the second one replaces the first, and not the good copy
		_, doubt := tc.sendOriginal(t, tc.a, o.with(o.content[:100+size], int64(2+size)))
		equal(t, doubt, sources.Smaller)
	}
	tc.wantPaths(t, tc.a, "a.mkv", "a.mkv")
	must(tc.File(t.Context(), tc.a, good.ID))(t)
	last := tc.sendWithoutDoubt(t, originalOf("a.mkv", 4))
	tc.wantTrash(t, "a.mkv*", "a.mkv*", "a.mkv*")
	equal(t, must(tc.File(t.Context(), tc.a, last.ID))(t).Progress.Position, 40.0)
}

func testMissingFileReturnsToItsPlace(t *testing.T, tc *testCatalog) {
	ctx, family, o := t.Context(), tc.folder(t, tc.a, "Family", 0), originalOf("Family/a.mkv", 1)
	isMissing := sources.Result{State: sources.New, Missing: true}
	u := must(tc.AddUpload(ctx, o.upload(tc.a)))(t)
	posted := postOf(u)
	u.Parts, posted.File.Segments = o.parts(), []teleplay.Segment{{Message: 1, Document: 1, Size: o.Size - 1}, {Message: 2, Document: 2, Size: 1}}
	f := must(tc.FinishUpload(ctx, u, posted))(t)
	must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr("Alien.mkv")}))(t)
	must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: 40}))(t)
	must(tc.AddLink(ctx, tc.link("film", tc.a, f.ID, 0)))(t)
	tc.keep(t, tc.a, athome.Target{File: f.ID})
	ok(t, tc.MarkMissing(ctx, []int32{2}, nil))
	tc.wantState(t, tc.a, 0, o.File, isMissing)
	tc.wantState(t, tc.a, 0, originalOf(o.Source, 2).File, doubted(changed(f), sources.LastCopy))

	again := tc.sendWithoutDoubt(t, o)
	if again.ID != f.ID || again.Name != "Alien.mkv" || !again.Missing.IsZero() || again.Progress == nil || again.Segments != nil {
		t.Errorf("the file that was sent again is %+v", again)
	}
	equal(t, must(tc.Links(ctx, tc.a))(t)[0].File, f.ID)
	equal(t, must(tc.Keeps().Files(ctx))(t)[0].Message, again.Message)
	equal(t, must(tc.ChannelDeletes(ctx, 10))(t), []int32{1})
	tc.wantState(t, tc.a, 0, o.File, hashedPresent(f))

	// It is lost again, and a restore finds the post of a later upload.
	ok(t, tc.MarkMissing(ctx, []int32{again.Message}, nil))
	later := teleplay.Recovered{Upload: posted, Sender: teleplay.Person{ID: 1001}, Hash: o.hashed().Hash}
	later.File.Segments, later.File.Message = nil, 3
	must(tc.AddRecovered(ctx, []teleplay.Recovered{later}, 0))(t)
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Message, int32(3))
	tc.wantPaths(t, tc.a, "Family/Alien.mkv")

	// A member repairs only what the hash proves. The owner also repairs a file from the bot.
	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{CanAdd: true}}))
	ofMember, fromBot := originalOf("Family/b.mkv", 2), originalOf("Family/c.mkv", 3)
	proven, _ := tc.sendOriginal(t, tc.b, ofMember)
	unproven := tc.fromBot(t, tc.a, family, path.Base(fromBot.Source), string(fromBot.content))
	ok(t, tc.MarkMissing(ctx, []int32{proven.Message, unproven.Message}, nil))
	again, _ = tc.sendOriginal(t, tc.b, ofMember)
	equal(t, again.ID, proven.ID)
	again, _ = tc.sendOriginal(t, tc.b, fromBot)
	ok(t, tc.PurgeFile(ctx, tc.a, again.ID))
	tc.wantState(t, tc.a, 0, fromBot.File, isMissing)
	equal(t, tc.sendWithoutDoubt(t, fromBot).ID, unproven.ID)
}

func testUnprovenFileRepairsNoLastCopy(t *testing.T, tc *testCatalog) {
	blank, kept := originalOf("blank.mkv", 0).with(make([]byte, 600_000), 1), originalOf("kept.mkv", 1)
	for doubt, o := range map[sources.Doubt]original{sources.Zeros: blank, sources.LastCopy: kept} {
		old := tc.fromBot(t, tc.a, 0, o.Source, string(kept.content))
		if doubt == sources.LastCopy {
			tc.keep(t, tc.a, athome.Target{File: old.ID})
		}
		ok(t, tc.MarkMissing(t.Context(), []int32{old.Message}, nil))
		tc.wantState(t, tc.a, 0, o.File, doubted(changed(old), doubt))
		_, left := tc.sendOriginal(t, tc.a, o)
		equal(t, []any{left, must(tc.File(t.Context(), tc.a, old.ID))(t).Message}, []any{doubt, old.Message})
	}
}

func testVersionsWithOneDate(t *testing.T, tc *testCatalog) {
	o := originalOf("a.mkv", 1)
	good := tc.sendWithoutDoubt(t, o)
	tc.wantState(t, tc.a, 0, o.with(o.content[:o.Size-1], o.Modified).File, doubted(changed(good), sources.SameDate))

	// The good original returns with its date, after a rotten one was sent.
	rotten := o.changedBetweenSamples(o.Modified)
	rotten.File = rotten.hashed()
	tc.sendOriginal(t, tc.a, rotten)
	equal(t, tc.check(t, tc.a, 0, o.File)[0].NeedsHash, true)
	tc.wantState(t, tc.a, 0, o.hashed(), hashedPresent(good))

	// What was read from Telegram counts until the original has been compared with it.
	o = originalOf("b.mkv", 1).with([]byte("short"), 1)
	good = tc.sendWithoutDoubt(t, o)
	must(tc.Parts().Sources.SetHash(t.Context(), good, originalOf("", 2).hashed().Hash))(t)
	tc.wantState(t, tc.a, 0, o.File, needingHash(hashedPresent(good)))
	o = originalOf("c.mkv", 1)
	good = tc.send(t, tc.a, 0, o.File)
	must(tc.Parts().Sources.SetHash(t.Context(), good, o.hashed().Hash))(t)
	tc.wantState(t, tc.a, 0, o.File, needingHash(hashedPresent(good)))
	tc.wantState(t, tc.a, 0, o.hashed(), hashedPresent(good))
	tc.wantState(t, tc.a, 0, o.File, hashedPresent(good))
}
