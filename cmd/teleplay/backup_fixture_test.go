package main

import (
	"cmp"
	"database/sql"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// backupFixture is a node with three people, for the tests of backups. Like a node after the guided set-up, it has
// the settings of its library in DATA_DIR.
type backupFixture struct {
	*fixture
	random   *rand.Rand
	people   []*demoClient // the first one is the administrator
	botToken string
	key      string
	database string           // DATABASE_URL; "" = SQLite
	sent     map[int]sentFile // by their sizes, which all differ
}

type sentFile struct{ person, bot, message int64 }

const channelPosts, channelSkip = "/channels/1700000001/messages", "/channels/1700000001/skip"

func newBackupFixture(t *testing.T, seed uint64, database string) *backupFixture {
	return newBackupFixtureUnder(t, ":", seed, database)
}

// newBackupFixtureUnder starts the node as startProcessUnder does.
func newBackupFixtureUnder(t *testing.T, before string, seed uint64, database string, telegramArgs ...string) *backupFixture {
	tg := startTelegram(t, append([]string{"--bots=2", "--users=3"}, telegramArgs...)...)
	f := &backupFixture{
		fixture: &fixture{t: t, tg: tg, data: t.TempDir(), port: freeport.For(t), before: before}, random: rand.New(rand.NewPCG(seed, 0)),
		botToken: tg.Bots[0].Token, database: database, sent: map[int]sentFile{},
	}
	f.url = fmt.Sprintf("http://127.0.0.1:%d", f.port)
	saved := map[string]string{"AUTH_USERS": fmt.Sprintf("%d,%d,%d", tg.Users[0].ID, tg.Users[1].ID, tg.Users[2].ID)}
	for _, setting := range tg.nodeSettings(f.data, f.port) {
		if name, value, _ := strings.Cut(setting, "="); !slices.Contains(f.machine(), setting) {
			saved[name] = value
		}
	}
	f.must(config.Save(filepath.Join(f.data, config.SavedFile), saved))
	for _, u := range tg.Users {
		f.people = append(f.people, &demoClient{control: tg.control, node: f.url, user: u.ID, bot: tg.Bots[0].ID})
	}
	f.serve()
	f.key = strings.TrimSpace(f.run(0, "", "recovery-key"))
	return f
}

func (f *backupFixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// machine returns the settings that belong to the machine, and not to the library.
func (f *backupFixture) machine() []string {
	return append(slices.DeleteFunc(f.tg.nodeSettings(f.data, f.port), func(s string) bool {
		return !slices.ContainsFunc([]string{"TELEGRAM_DC_ADDR", "TELEGRAM_PUBLIC", "DATA_DIR", "SERVER_", "CACHE_", "PRIVATE_"}, func(p string) bool { return strings.HasPrefix(s, p) })
	}), "DATABASE_URL="+f.database, fmt.Sprintf("PRIVATE_BIND=127.0.0.1:%d", f.port+1))
}

func (f *backupFixture) serve() {
	f.t.Helper()
	// Key exchanges would take most of the test's time, so the node gets its auth keys from the test.
	// It creates those of a new bot itself, and in "make soak" all of them.
	if !needs.LongVariant() {
		working := f.tg.fakeReady
		if f.botToken != working.Bots[0].Token {
			working.Bots = working.Bots[1:]
		}
		f.must(storeAuthKeys(f.t.Context(), f.tg.control, working, f.data, testSecret))
	}
	f.node = startProcessUnder(f.t, cmp.Or(f.before, ":"), f.machine(), "serve", "--no-limits")
	waitNode(f.t, f.node, f.port)
}

// run runs a command, types the input, and returns what the command has printed: its results if it should
// succeed, and otherwise its errors.
func (f *backupFixture) run(status int, input string, args ...string) string {
	f.t.Helper()
	p := startProcess(f.t, f.machine(), args...)
	fmt.Fprint(p.stdin.(io.Writer), input)
	p.stdin.Close()
	var out strings.Builder
	timeout := time.After(wait.Limit)
	for ended := false; !ended || len(p.lines) > 0; {
		select {
		case line := <-p.lines:
			fmt.Fprintf(&out, "%s\n", line)
		case <-p.ended:
			ended = true
		case <-timeout:
			f.t.Fatalf("%v does not end\n%s", args, p.log())
		}
	}
	if got := p.waitExit(); got != status {
		f.t.Fatalf("%v ended with exit code %d, want %d\n%s%s", args, got, status, &out, p.log())
	}
	if status != 0 {
		return p.log()
	}
	return out.String()
}

// restoreOnNewMachine restores the library from the channel into an empty data directory.
func (f *backupFixture) restoreOnNewMachine(args ...string) string {
	f.t.Helper()
	f.data = f.t.TempDir()
	return f.run(0, fmt.Sprintf("%s\n%d\n%s\n%s\n", strings.ToLower(f.key), f.tg.APIID, f.tg.APIHash, f.botToken), append([]string{"restore"}, args...)...)
}

func (f *backupFixture) inTelegram(method, path string, in, out any) {
	f.t.Helper()
	f.must(f.tg.control.do(f.t.Context(), method, path, in, out))
}

func (f *backupFixture) call(p *demoClient, method, path string, in, out any) {
	f.t.Helper()
	f.must(p.api(f.t.Context(), method, path, in, out))
}

// send lets random people send files to the bot. It returns their sizes, and does not wait for the bot.
func (f *backupFixture) send(n int) (sizes []int) {
	for range n {
		size, p := 10+len(f.sent), f.people[f.random.IntN(len(f.people))]
		name := fmt.Sprintf("%x %x S%02dE%02d.1080p.WEB-DL.x264.zip", f.random.Uint32(), f.random.Uint32(), f.random.IntN(9), f.random.IntN(24))
		var out struct{ Messages []chatMessage }
		f.inTelegram("POST", fmt.Sprintf("/users/%d/chats/%d/messages", p.user, p.bot),
			map[string]any{"media": map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": size, "size": size}}}, &out)
		f.sent[size], sizes = sentFile{p.user, p.bot, out.Messages[0].ID}, append(sizes, size)
	}
	return sizes
}

// sendAndWait does what send does, and waits until the library has the files.
func (f *backupFixture) sendAndWait(n int) {
	for left := n; left > 0; left -= 50 {
		sizes := f.send(min(left, 50))
		f.waitStored(sizes[len(sizes)-1])
	}
}

func (f *backupFixture) waitStored(size int) {
	f.t.Helper()
	wait.Until(f.t, "the library has the file", func() bool { return len(f.rows(fmt.Sprintf(`SELECT id FROM files WHERE file_size = %d`, size))) > 0 })
}

// rows returns the rows of a query with one column.
func (f *backupFixture) rows(query string) (list []string) {
	f.t.Helper()
	driver, url := "sqlite", "file:"+filepath.Join(f.data, config.DefaultDatabase)+"?mode=ro&_pragma=busy_timeout(5000)"
	if f.database != "" {
		driver, url = "pgx", f.database
	}
	db, err := sql.Open(driver, url)
	f.must(err)
	defer db.Close()
	rows, err := db.Query(query)
	f.must(err)
	defer rows.Close()
	for rows.Next() {
		var row string
		f.must(rows.Scan(&row))
		list = append(list, row)
	}
	f.must(rows.Err())
	return list
}

// contents returns what a backup must keep, one line for each thing.
func (f *backupFixture) contents() []string {
	return slices.Sorted(slices.Values(f.rows(`SELECT 'person ' || id || ' ' || telegram_id || first_name FROM users
		UNION ALL SELECT 'folder ' || id || ' ' || user_id || ' ' || coalesce(parent_id, 0) || name FROM folders
		UNION ALL SELECT 'file ' || id || ' ' || user_id || ' ' || coalesce(folder_id, 0) || ' ' || channel_message_id || ' ' || file_size || file_name || name_key FROM files
		UNION ALL SELECT 'progress ' || user_id || ' ' || file_id || ' ' || CAST(position AS INTEGER) FROM watch_progress
		UNION ALL SELECT 'share ' || folder_id || ' ' || coalesce(member_id, 0) FROM shares
		UNION ALL SELECT 'link ' || id || ' ' || file_id FROM links`)))
}

// checkHas fails if the library lacks one of the lines from contents.
func (f *backupFixture) checkHas(want []string) {
	f.t.Helper()
	got := f.contents()
	for _, line := range want {
		if _, found := slices.BinarySearch(got, line); !found {
			f.t.Fatalf("the library has lost: %s", line)
		}
	}
}

// organize adds folders. In each it puts files, renames one, watches it, and shares the folder or links to the file.
func (f *backupFixture) organize(folders int) (linkURL string) {
	for i := range folders {
		p := f.people[i%len(f.people)]
		var folder struct{ ID int32 }
		f.call(p, "POST", "/api/folders", map[string]any{"name": fmt.Sprintf("Földer %x", f.random.Uint32())}, &folder)
		var page struct{ Files []struct{ ID int32 } }
		f.call(p, "GET", fmt.Sprintf("/api/files?folder_id=0&per_page=%d", 1+len(f.sent)/300), nil, &page)
		var ids []int32
		for _, f := range page.Files {
			ids = append(ids, f.ID)
		}
		f.call(p, "POST", "/api/files/batch-move", map[string]any{"ids": ids, "folder_id": folder.ID}, nil)
		file := fmt.Sprintf("/api/files/%d", ids[0])
		f.call(p, "PATCH", file, map[string]any{"file_name": fmt.Sprintf("Renamed ‘%x’.zip", f.random.Uint32())}, nil)
		f.call(p, "PUT", file+"/progress", map[string]any{"position": 1 + f.random.IntN(999), "duration": 5000}, nil)
		f.call(p, "PUT", fmt.Sprintf("/api/folders/%d/shares", folder.ID), map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
		var link struct{ URL string }
		f.call(p, "POST", "/api/links", map[string]any{"file_id": ids[0]}, &link)
		linkURL = link.URL
	}
	return linkURL
}

// backUp makes a backup in the channel.
func (f *backupFixture) backUp() {
	f.t.Helper()
	var state struct {
		Busy    bool
		Problem string
		Key     string `json:"recovery_key"`
	}
	f.call(f.people[0], "POST", "/api/admin/backup", nil, nil)
	wait.Until(f.t, "the backup is done", func() bool {
		f.call(f.people[0], "GET", "/api/admin/backup", nil, &state)
		return !state.Busy
	})
	if state.Problem != "" || state.Key != f.key {
		f.t.Fatalf("the backup has the state %+v, want no problem and the key %s", state, f.key)
	}
}

type channelPost struct {
	ID     int32
	Text   string
	Pinned bool
	Media  struct{ Size int }
}

func (f *backupFixture) posts() (all []channelPost) {
	for after := int32(0); ; after = all[len(all)-1].ID {
		var page struct{ Messages []channelPost }
		if f.inTelegram("GET", fmt.Sprintf("%s?after=%d&limit=1000", channelPosts, after), nil, &page); len(page.Messages) == 0 {
			return all
		}
		all = append(all, page.Messages...)
	}
}

func (f *backupFixture) deletePost(id int32) {
	f.inTelegram(http.MethodDelete, fmt.Sprintf("%s/%d", channelPosts, id), nil, nil)
}

// replaceBot lets Telegram delete the main bot, and makes a new one.
func (f *backupFixture) replaceBot() {
	f.inTelegram("PATCH", fmt.Sprintf("/bots/%d", f.people[0].bot), map[string]any{"revoked": true}, nil)
	var bot struct {
		ID    int64
		Token string
	}
	f.inTelegram("POST", "/bots", map[string]any{"username": fmt.Sprintf("new%d_bot", f.people[0].bot), "channel_role": "admin", "rights": []string{"post", "edit", "delete"}}, &bot)
	f.botToken = bot.Token
	for _, p := range f.people {
		p.bot = bot.ID
	}
}

// holdCall makes the next call of a method get no response, and returns a function that waits for this call.
func (f *backupFixture) holdCall(method string, nth int, executed bool) (waitHeld func()) {
	var fault struct{ ID, Hits int }
	f.inTelegram("POST", "/faults", map[string]any{"method": method, "nth": nth, "executed": executed, "do": map[string]any{"drop": true}}, &fault)
	return func() {
		f.t.Helper()
		wait.Until(f.t, "the node calls "+method, func() bool {
			var all struct{ Faults []struct{ ID, Hits int } }
			f.inTelegram("GET", "/faults", nil, &all)
			return !slices.Contains(all.Faults, fault)
		})
	}
}
