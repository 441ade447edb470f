package catalog_test

import (
	"context"
	"database/sql"
	"errors"
	"math/rand/v2"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	_ "modernc.org/sqlite"
)

// testDatabase is a SQLite or PostgreSQL database for one test.
type testDatabase struct {
	url     string
	name    string // how the catalog's error messages name the database
	openRaw func(t testing.TB) *sql.DB
	sqlTime func(ms string) string // converts an SQL expression for milliseconds since 1970 into one for a time
}

// suite holds the tests that run on both SQLite and PostgreSQL.
var suite = map[string]func(*testing.T, *testCatalog){
	"users": testUsers, "ids": testIDs, "files": testFiles, "names": testNames,
	"list": testList, "invalid list queries": testListInvalid, "cursor": testCursor,
	"folders": testFolders, "folder tree": testFolderTree, "view": testView, "many folders": testManyFolders, "depth": testDepth, "remove folder": testRemoveFolder, "remove large folder": testRemoveLargeFolder, "find folders": testFindFolders, "batch": testBatch, "usage": testUsage, "logout": testLogoutAll, "logout ends pending logins": testLogoutEndsPendingLogins,
	"progress": testProgress, "old progress reports": testProgressStale, "start position": testStartPosition, "detected": testDetected, "summaries of films": testFilmSummaries, "thumbs": testThumbs,
	"codes": testCodes, "code answers": testCodeAnswers, "code limits": testCodeLimits, "refused code": testCodeRefused, "code flood": testCodeFlood,
	"keys": testKeys, "sessions": testSessions, "session list": testSessionList, "stolen session": testStolenSession, "merged cards": testMergedCards, "questions": testDialogs, "app passwords": testAppPasswords, "Telegram login": testTelegramLogin, "duplicate upload": testDuplicateUpload,
	"inbox": testInbox, "replaced copy": testReplacedCopy, "stored reply": testStoredReply, "jobs": testJobs, "mark": testMark, "newest": testNewest, "deletes": testDeletes,
	"join request": testJoinRequest, "join request fails": testJoinRequestFails, "join decisions": testJoinDecisions, "join request list": testJoinRequestList,
	"events": testEvents, "revision": testRevision, "duplicates": testDuplicates,
	"next": testNext, "next season": testNextSeason, "next quality": testNextQuality, "next up": testNextUp, "search": testSearch, "search by folder": testSearchByFolder, "search order": testSearchOrder, "name order": testNameOrder, "playlist": testPlaylist,
	"once": testOnce, "answers kept": testAnswersKept, "once after a crash": testOnceKilled, "events kept": testEventsKept, "changed": testChanged,
	"isolation": testIsolation, "constraints": testConstraints, "reopen": testReopen,
	"bind": testBind, "new bot": testNewBot, "copy": testCopy, "recover posts": testRecoverPosts,
	"restored trash": testRestoredTrash, "restored trash with a new bot": testRestoredTrashWithNewBot, "restored ids": testRestoredIDs, "recovered folders": testRecoveredFolders,
	"restored trash of schema 14": testRestoredTrashOfSchema14, "urgent changes": testUrgentChanges, "postponed files": testPostponedFiles,
	"checkup": testCheckup, "epochs": testEpochs, "second opener": testSecondOpener, "newer schema": testNewerSchema, "killed": testKilled,
	"profiles of sessions": testSessionProfiles, "PINs": testPINs,
	"links": testLinks, "recent reads": testRecentReads, "share": testShare, "bot codes": testBotCodes, "trash": testTrash, "trash expires": testTrashExpires, "purge keeps earlier trash": testPurgeKeepsEarlierTrash, "purge fails": testPurgeFails, "purge inside once": testPurgeInsideOnce, "wrong clock": testWrongClock, "restore together": testRestoreTogether,
	"member's view": testMembersView, "nested shares": testNestedShares, "invalid shares": testInvalidShares, "ended shares": testEndedShares, "leave share": testLeaveShare, "members' events": testMembersEvents,
	"give files": testGiveFiles, "give folders": testGiveFolders, "marks": testMarks, "filters": testFilters, "subtitles": testSubtitles, "series": testSeries, "frames": testFrames, "subtitle tags": testSubtitleTags, "search hides subtitles": testSearchHidesSubtitles, "shares of a removed owner": testSharesOfRemovedOwner, "members' events for many files": testMembersEventsForManyFiles,
	"tags": testTags, "albums": testAlbums, "date taken": testDateTaken, "uploads": testUploads, "finish upload": testFinishUpload, "dropped uploads": testDroppedUploads, "active uploads": testActiveUploads, "subtitles of a film": testSubtitlesOfFilm,
	"task versions": testTaskVersions, "task tries": testTaskTries, "restored tasks": testRestoredTasks, "tasks after an upgrade": testTasksAfterUpgrade,
	"failed tasks are repeated": testFailedTasksAreRepeated,
	"segments":                  testSegments, "segments belong to one file": testPostsHaveOneFile, "missing segments": testMissingSegments, "duplicate segments": testDuplicateSegments, "segment sent again": testSegmentSentAgain,
	"kept series of a folder": testKeptSeriesOfFolder, "next in works": testNextInWorks, "list works": testListWorks, "visible works": testVisibleWorks, "outlines": testOutlines, "work summaries": testWorkSummaries, "photos and companions": testPhotosAndCompanions,

	"lists follow changes": testListsFollowChanges,

	"invalid text":   testInvalidText,
	"lookup consent": testLookupConsent, "lookup after the length": testLookupAfterLength, "lookup joins works": testLookupJoinsWorks, "chosen match": testChosenMatch,
	"summaries":   testSummaries,
	"join pieces": testJoinPieces, "sets that stay apart": testSetsThatStayApart, "later piece": testLaterPieceExtendsFile, "recovered pieces": testRecoveredPiecesAreJoined,
	"missing files": testMissingFiles, "the round of posts": testPostRound, "notices about missing files": testMissingNotices, "last copies": testLastCopies,

	"home after many marks": testHomeAfterManyMarks, "artists": testArtists, "work lists follow changes": testWorkListsFollowChanges, "newest shared files": testNewestSharedFiles,

	"profiles": testProfiles, "profiles are no people": testProfilesAreNoPeople, "marks of profiles": testMarksOfProfiles, "profiles in a copy": testProfilesInCopy,
	"adult's profile": testAdultsProfile, "child's view": testChildsView, "child's folders": testChildsFolders, "child after changes": testChildAfterChanges, "child's events": testChildsEvents,
	"child waits for an NFO": testChildWaitsForNFO, "child waits for a look-up": testChildWaitsForLookup, "length from a profile": testLengthFromProfile,
	"child waits for an NFO during an import": testChildWaitsForNFODuringImport, "child searches folder names": testChildSearchesFolderNames,

	"safety": testSafety,
	"keeps":  testKeeps, "keeps and the trash": testKeepsAndTrash, "keeps of members": testKeepsOfMembers, "keeps of removed people": testKeepsOfRemovedPeople,
	"kept series": testKeptSeries, "kept season": testKeptSeason, "keeps in a copy": testKeepsInCopy, "post filter": testPostFilter, "cached keeps": testCachedKeeps,
	"languages":              testLanguages,
	"autoplay":               testPlaybackSettings,
	"app settings":           testAppSettings,
	"text languages":         testTextLanguages,
	"languages of notices":   testNoticeLanguages,
	"Telegram's languages":   testTelegramLanguages,
	"search follows changes": testSearchFollowsChanges, "search by tags": testSearchByTags, "search with a wrong letter": testSearchWithWrongLetter, "search for works": testSearchForWorks, "search with each mistake": testSearchWithEachMistake,
	"import SQLite": testImportSQLite, "import PostgreSQL": testImportPostgres, "import repairs": testImportRepairs, "import nested too deep": testImportDeep, "import continues": testImportContinues, "import known files": testImportKnownFiles, "complete": testComplete,
	"caches match tables": testCachesMatchTables, "search after changes while loading": testSearchAfterChangesWhileLoading, "search parts of words": testSearchPartsOfWords, "search after folder swap": testSearchAfterFolderSwap, "search after many changes": testSearchAfterManyChanges,
}

// onBothDatabases runs each test in parallel with a new catalog in SQLite, and with one in PostgreSQL.
func onBothDatabases(t *testing.T, tests map[string]func(*testing.T, *testCatalog)) {
	for name, test := range tests {
		t.Run("SQLite "+name, func(t *testing.T) {
			t.Parallel()
			test(t, newTestCatalog(t, sqlite(t, true)))
		})
		t.Run("PostgreSQL "+name, func(t *testing.T) {
			t.Parallel()
			test(t, newTestCatalog(t, postgres(t, true)))
		})
	}
}

// TestConcurrency runs the tests in which several goroutines use the catalog, on both databases. Only
// these need the race detector, so they are not in suite.
func TestConcurrency(t *testing.T) {
	needs.RaceDetector(t)
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"calls": testRaces, "once": testOnceRace, "cancel": testCancel,
	})
}

func TestSQLite(t *testing.T) {
	for name, test := range suite {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, newTestCatalog(t, sqlite(t, true)))
		})
	}
}

// onBothEmptyDatabases runs a test with a database of each kind that has no tables yet.
func onBothEmptyDatabases(t *testing.T, test func(*testing.T, testDatabase, goose.Dialect)) {
	t.Run("SQLite", func(t *testing.T) { test(t, sqlite(t, false), goose.DialectSQLite3) })
	t.Run("PostgreSQL", func(t *testing.T) { test(t, postgres(t, false), goose.DialectPostgres) })
}

// sqlite returns a SQLite database in a temporary directory. If tables is true, it already has the catalog's tables,
// which is faster than creating them in each test. Otherwise its file does not exist yet.
func sqlite(t testing.TB, tables bool) testDatabase {
	path := filepath.Join(t.TempDir(), "teleplay.db")
	if tables {
		if _, err := sqlitetest.Create(filepath.Dir(path)); err != nil {
			t.Fatal(err)
		}
	}
	return testDatabase{url: "sqlite:///" + path, name: path, openRaw: func(t testing.TB) *sql.DB { return rawSQLite(t, path) }, sqlTime: func(ms string) string { return ms }}
}

func rawSQLite(t testing.TB, path string) *sql.DB {
	t.Helper()
	return openSQL(t, "sqlite", "file:"+path+"?_pragma=foreign_keys(1)&_pragma=busy_timeout(5000)")
}

func openSQL(t testing.TB, driver, url string) *sql.DB {
	t.Helper()
	db, err := sql.Open(driver, url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

// testCatalog is an open catalog with two users, a and b. Its clock stands still until the test
// advances it. Its random numbers are the same in each run.
type testCatalog struct {
	*catalog.DB
	testDatabase
	options     catalog.Options
	clock       *clock
	a, b        int32
	lastMessage int32 // message id of the newest upload in the sender's chat with the bot; each upload gets the next id
}

func newTestCatalog(t *testing.T, p testDatabase) *testCatalog {
	t.Helper()
	c := &clock{now: time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)}
	tc := &testCatalog{testDatabase: p, clock: c, options: catalog.Options{URL: p.url, Now: c.Now, Rand: rand.NewChaCha8([32]byte{1})}}
	tc.open(t)
	tc.a, tc.b = tc.user(t, 1001), tc.user(t, 1002)
	return tc
}

func (tc *testCatalog) open(t *testing.T) {
	t.Helper()
	db, err := catalog.Open(t.Context(), tc.options)
	if err != nil {
		t.Fatal(err)
	}
	tc.DB = db
	t.Cleanup(func() { db.Close() })
}

// expireLease makes the leader's lease expire at once, so that a test that has killed the leader
// need not wait.
func (tc *testCatalog) expireLease(t *testing.T) {
	t.Helper()
	execute(t, tc.openRaw(t), `UPDATE lease SET expires_at = `+tc.sqlTime("0"))
}

func (tc *testCatalog) user(t *testing.T, telegram int64) int32 {
	t.Helper()
	return must(tc.SaveUser(t.Context(), teleplay.Person{ID: telegram, FirstName: "A"}))(t).ID
}

// upload returns the data of a new upload by a user, which the test can pass to AddFile. It also
// advances the clock by a second.
func (tc *testCatalog) upload(user int32, name string) teleplay.Upload {
	tc.lastMessage++
	tc.clock.advance(time.Second)
	return teleplay.Upload{
		File: teleplay.File{User: user, Message: 500 + tc.lastMessage, Size: 1 << 20, Date: tc.clock.Now(), Name: name, MIME: "video/mp4", Kind: teleplay.Video, Duration: 100},
		Chat: int64(user), Source: tc.lastMessage, Random: int64(tc.lastMessage), Document: 9, DC: 2,
	}
}

func (tc *testCatalog) file(t *testing.T, user int32, name string, folder int32) teleplay.File {
	t.Helper()
	u := tc.upload(user, name)
	u.File.Folder = folder
	return must(tc.AddFile(t.Context(), u))(t)
}

func (tc *testCatalog) folder(t *testing.T, user int32, name string, parent int32) int32 {
	t.Helper()
	return must(tc.AddFolder(t.Context(), user, name, parent))(t).ID
}

type clock struct {
	mu  sync.Mutex
	now time.Time
}

func (c *clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

func (c *clock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = c.now.Add(d)
}

func ptr[T any](v T) *T { return &v }

// must(f())(t) returns the value of f. If f returns an error, the test fails and ends.
func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func ok(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantErr fails and ends the test unless err is a *teleplay.Error of the given kind, with the given
// code, and with a message for people.
func wantErr(t *testing.T, err, kind error, code string) {
	t.Helper()
	var e *teleplay.Error
	if !errors.Is(err, kind) || !errors.As(err, &e) || e.Code != code || e.Detail == "" {
		t.Fatalf("the call returned the error %v (details: %+v), want an error of kind (%v) with the code %q and a message for people", err, e, kind, code)
	}
}

func equal(t *testing.T, got, want any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("the value is wrong; lines with - are expected, lines with + were found:\n%s", diff)
	}
}

// eventsSince returns the user's events whose numbers are higher than after, at most 100. It checks
// the fields Rev and User of each event and then sets them to 0, so that a test can compare the
// other fields.
func (tc *testCatalog) eventsSince(t *testing.T, user int32, after int64) []teleplay.Event {
	t.Helper()
	events, complete, err := tc.Events(t.Context(), user, after, 100)
	if err != nil || !complete {
		t.Fatalf("Events returned complete = %v and error %v, want true and no error", complete, err)
	}
	for i := range events {
		if events[i].User != user || events[i].Rev != after+int64(i)+1 {
			t.Fatalf("event %d of user %d has the wrong user or number: %+v", i, user, events[i])
		}
		events[i].Rev, events[i].User = 0, 0
	}
	return events
}

func (tc *testCatalog) rev(t *testing.T, user int32) int64 {
	t.Helper()
	return must(tc.Rev(context.Background(), user))(t)
}
