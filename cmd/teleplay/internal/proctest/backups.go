package proctest

import (
	"cmp"
	"database/sql"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// BackupFixture is a node with three people, for the tests of backups. Like a node after the guided set-up, it has
// the settings of its library in DATA_DIR.
type BackupFixture struct {
	*Fixture
	Random   *rand.Rand
	People   []*demo.Client // the first one is the administrator
	BotToken string
	Key      string
	Database string           // DATABASE_URL; "" = SQLite
	Sent     map[int]sentFile // by their sizes, which all differ
}

type sentFile struct{ Person, Bot, Message int64 }

const ChannelPosts, ChannelSkip = "/channels/1700000001/messages", "/channels/1700000001/skip"

func NewBackupFixture(t *testing.T, seed uint64, database string) *BackupFixture {
	return NewBackupFixtureUnder(t, ":", seed, database)
}

// NewBackupFixtureUnder starts the node as StartProcessUnder does.
func NewBackupFixtureUnder(t *testing.T, before string, seed uint64, database string, telegramArgs ...string) *BackupFixture {
	tg := StartTelegram(t, append([]string{"--bots=2", "--users=3"}, telegramArgs...)...)
	f := &BackupFixture{
		Fixture: &Fixture{T: t, Telegram: tg, Data: t.TempDir(), Port: freeport.For(t), Before: before}, Random: rand.New(rand.NewPCG(seed, 0)),
		BotToken: tg.Bots[0].Token, Database: database, Sent: map[int]sentFile{},
	}
	f.URL = fmt.Sprintf("http://127.0.0.1:%d", f.Port)
	saved := map[string]string{"AUTH_USERS": fmt.Sprintf("%d,%d,%d", tg.Users[0].ID, tg.Users[1].ID, tg.Users[2].ID)}
	for _, setting := range tg.NodeSettings(f.Data, f.Port) {
		name, value, _ := strings.Cut(setting, "=")
		if !slices.Contains(f.Machine(), setting) {
			saved[name] = value
		}
	}
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), saved))
	for _, u := range tg.Users {
		f.People = append(f.People, &demo.Client{Control: tg.Control, Node: f.URL, User: u.ID, Bot: tg.Bots[0].ID})
	}
	if before == ":" && database == "" {
		SkipMigrations(t, f.Data)
	}
	f.Serve()
	f.Key = strings.TrimSpace(f.Run(0, "", "recovery-key"))
	return f
}

func (f *BackupFixture) Must(err error) {
	f.T.Helper()
	check.OK(f.T, err)
}

// Machine returns the settings that belong to the machine, and not to the library.
func (f *BackupFixture) Machine() []string {
	own := []string{"TELEGRAM_DC_ADDR", "TELEGRAM_PUBLIC", "DATA_DIR", "SERVER_", "CACHE_", "PRIVATE_"}
	return append(slices.DeleteFunc(f.Telegram.NodeSettings(f.Data, f.Port), func(s string) bool {
		return !slices.ContainsFunc(own, func(p string) bool { return strings.HasPrefix(s, p) })
	}), "DATABASE_URL="+f.Database, fmt.Sprintf("PRIVATE_BIND=127.0.0.1:%d", f.Port+1))
}

func (f *BackupFixture) Serve() {
	f.T.Helper()
	// Key exchanges would take most of the test's time, so the node gets its auth keys from the test.
	// It creates those of a new bot itself, and in "make soak" all of them.
	if !needs.LongVariant() {
		working := f.Telegram.FakeReady
		if f.BotToken != working.Bots[0].Token {
			working.Bots = working.Bots[1:]
		}
		f.Must(demo.StoreAuthKeys(f.T.Context(), f.Telegram.Control, working, f.Data, Secret))
	}
	f.Node = StartProcessUnder(f.T, cmp.Or(f.Before, ":"), f.Machine(), "serve", "--no-limits")
	WaitNode(f.T, f.Node, f.Port)
}

// Run runs a command on the machine of the node. See Process.Finish.
func (f *BackupFixture) Run(status int, input string, args ...string) string {
	f.T.Helper()
	return StartProcess(f.T, f.Machine(), args...).Finish(status, input)
}

// RestoreOnNewMachine restores the library from the channel into an empty data directory.
func (f *BackupFixture) RestoreOnNewMachine(args ...string) string {
	f.T.Helper()
	f.Data = f.T.TempDir()
	typed := fmt.Sprintf("%s\n%d\n%s\n%s\n", strings.ToLower(f.Key), f.Telegram.APIID, f.Telegram.APIHash, f.BotToken)
	return f.Run(0, typed, append([]string{"restore"}, args...)...)
}

func (f *BackupFixture) InTelegram(method, path string, in, out any) {
	f.T.Helper()
	f.Must(f.Telegram.Control.Do(f.T.Context(), method, path, in, out))
}

func (f *BackupFixture) Call(p *demo.Client, method, path string, in, out any) {
	f.T.Helper()
	f.Must(p.API(f.T.Context(), method, path, in, out))
}

// Send lets random people send files to the bot. It returns their sizes, and does not wait for the bot.
func (f *BackupFixture) Send(n int) (sizes []int) {
	for range n {
		size, p := 10+len(f.Sent), f.People[f.Random.IntN(len(f.People))]
		name := fmt.Sprintf("%x %x S%02dE%02d.1080p.WEB-DL.x264.zip", f.Random.Uint32(), f.Random.Uint32(), f.Random.IntN(9), f.Random.IntN(24))
		var out struct{ Messages []demo.ChatMessage }
		f.InTelegram("POST", fmt.Sprintf("/users/%d/chats/%d/messages", p.User, p.Bot),
			map[string]any{"media": map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": size, "size": size}}}, &out)
		f.Sent[size], sizes = sentFile{p.User, p.Bot, out.Messages[0].ID}, append(sizes, size)
	}
	return sizes
}

// SendAndWait does what send does, and waits until the library has the files.
func (f *BackupFixture) SendAndWait(n int) {
	for left := n; left > 0; left -= 50 {
		sizes := f.Send(min(left, 50))
		f.WaitStored(sizes[len(sizes)-1])
	}
}

func (f *BackupFixture) WaitStored(size int) {
	f.T.Helper()
	wait.Until(f.T, "the library has the file", func() bool { return len(f.Rows(fmt.Sprintf(`SELECT id FROM files WHERE file_size = %d`, size))) > 0 })
}

// Rows returns the rows of a query with one column.
func (f *BackupFixture) Rows(query string) (list []string) {
	f.T.Helper()
	driver, url := "sqlite", "file:"+filepath.Join(f.Data, config.DefaultDatabase)+"?mode=ro&_pragma=busy_timeout(5000)"
	if f.Database != "" {
		driver, url = "pgx", f.Database
	}
	db, err := sql.Open(driver, url)
	f.Must(err)
	defer db.Close()
	rows, err := db.Query(query)
	f.Must(err)
	defer rows.Close()
	for rows.Next() {
		var row string
		f.Must(rows.Scan(&row))
		list = append(list, row)
	}
	f.Must(rows.Err())
	return list
}

// Contents returns what a backup must keep, one line for each thing.
func (f *BackupFixture) Contents() []string {
	return slices.Sorted(slices.Values(f.Rows(`SELECT 'person ' || id || ' ' || telegram_id || first_name FROM users
		UNION ALL SELECT 'folder ' || id || ' ' || user_id || ' ' || coalesce(parent_id, 0) || name FROM folders
		UNION ALL SELECT 'file ' || id || ' ' || user_id || ' ' || coalesce(folder_id, 0) || ' ' || channel_message_id
			|| ' ' || file_size || file_name || name_key FROM files
		UNION ALL SELECT 'progress ' || user_id || ' ' || file_id || ' ' || CAST(position AS INTEGER) FROM watch_progress
		UNION ALL SELECT 'share ' || folder_id || ' ' || coalesce(member_id, 0) FROM shares
		UNION ALL SELECT 'link ' || id || ' ' || file_id FROM links`)))
}

// CheckHas fails if the library lacks one of the lines from contents.
func (f *BackupFixture) CheckHas(want []string) {
	f.T.Helper()
	got := f.Contents()
	for _, line := range want {
		if _, found := slices.BinarySearch(got, line); !found {
			f.T.Fatalf("the library has lost: %s", line)
		}
	}
}

// Organize adds folders. In each it puts files, renames one, watches it, and shares the folder or links to the file.
func (f *BackupFixture) Organize(folders int) (linkURL string) {
	for i := range folders {
		p := f.People[i%len(f.People)]
		var folder struct{ ID int32 }
		f.Call(p, "POST", "/api/folders", map[string]any{"name": fmt.Sprintf("Földer %x", f.Random.Uint32())}, &folder)
		var page struct{ Files []struct{ ID int32 } }
		f.Call(p, "GET", fmt.Sprintf("/api/files?folder_id=0&per_page=%d", 1+len(f.Sent)/300), nil, &page)
		var ids []int32
		for _, f := range page.Files {
			ids = append(ids, f.ID)
		}
		f.Call(p, "POST", "/api/files/batch-move", map[string]any{"ids": ids, "folder_id": folder.ID}, nil)
		file := fmt.Sprintf("/api/files/%d", ids[0])
		f.Call(p, "PATCH", file, map[string]any{"file_name": fmt.Sprintf("Renamed ‘%x’.zip", f.Random.Uint32())}, nil)
		f.Call(p, "PUT", file+"/progress", map[string]any{"position": 1 + f.Random.IntN(999), "duration": 5000}, nil)
		f.Call(p, "PUT", fmt.Sprintf("/api/folders/%d/shares", folder.ID),
			map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
		var link struct{ URL string }
		f.Call(p, "POST", "/api/links", map[string]any{"file_id": ids[0]}, &link)
		linkURL = link.URL
	}
	return linkURL
}

// BackUp makes a backup in the channel.
func (f *BackupFixture) BackUp() {
	f.T.Helper()
	var state struct {
		Busy    bool
		Problem string
		Key     string `json:"recovery_key"`
	}
	f.Call(f.People[0], "POST", "/api/admin/backup", nil, nil)
	wait.Until(f.T, "the backup is done", func() bool {
		f.Call(f.People[0], "GET", "/api/admin/backup", nil, &state)
		return !state.Busy
	})
	if state.Problem != "" || state.Key != f.Key {
		f.T.Fatalf("the backup has the state %+v, want no problem and the key %s", state, f.Key)
	}
}

type ChannelPost struct {
	ID     int32
	Text   string
	Pinned bool
	Media  struct{ Size int }
}

func (f *BackupFixture) Posts() (all []ChannelPost) {
	for after := int32(0); ; after = all[len(all)-1].ID {
		var page struct{ Messages []ChannelPost }
		f.InTelegram("GET", fmt.Sprintf("%s?after=%d&limit=1000", ChannelPosts, after), nil, &page)
		if len(page.Messages) == 0 {
			return all
		}
		all = append(all, page.Messages...)
	}
}

func (f *BackupFixture) DeletePost(id int32) {
	f.InTelegram(http.MethodDelete, fmt.Sprintf("%s/%d", ChannelPosts, id), nil, nil)
}

// ReplaceBot lets Telegram delete the main bot, and makes a new one.
func (f *BackupFixture) ReplaceBot() {
	f.InTelegram("PATCH", fmt.Sprintf("/bots/%d", f.People[0].Bot), map[string]any{"revoked": true}, nil)
	var bot struct {
		ID    int64
		Token string
	}
	f.InTelegram("POST", "/bots", map[string]any{
		"username": fmt.Sprintf("new%d_bot", f.People[0].Bot), "channel_role": "admin", "rights": []string{"post", "edit", "delete"},
	}, &bot)
	f.BotToken = bot.Token
	for _, p := range f.People {
		p.Bot = bot.ID
	}
}

// HoldCall makes the next call of a method get no response, and returns a function that waits for this call.
func (f *BackupFixture) HoldCall(method string, nth int, executed bool) (waitHeld func()) {
	var fault struct{ ID, Hits int }
	f.InTelegram("POST", "/faults", map[string]any{"method": method, "nth": nth, "executed": executed, "do": map[string]any{"drop": true}}, &fault)
	return func() {
		f.T.Helper()
		wait.Until(f.T, "the node calls "+method, func() bool {
			var all struct{ Faults []struct{ ID, Hits int } }
			f.InTelegram("GET", "/faults", nil, &all)
			return !slices.Contains(all.Faults, fault)
		})
	}
}

type BackupView struct {
	Key         string `json:"recovery_key"`
	Busy        bool
	ChangingKey bool `json:"changing_key"`
	Problem     string
	Secrets     []string
}

func (f *BackupFixture) DeleteDatabase() {
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
	}
}

const BackupPath = "/api/admin/backup"

// Request sends a request of the first person, and returns the response with its body. A node that does
// not respond gives status 0.
func (f *BackupFixture) Request(method, path string, body []byte, header ...string) (*http.Response, []byte) {
	return SendWithToken(f.T, f.People[0].Token, method, f.People[0].Node+path, body, header...)
}

// Upload continues the upload of a file until it is complete or a request fails, and returns the last status.
func (f *BackupFixture) Upload(name string, data []byte) int {
	res, _ := f.Request("POST", "/api/uploads", nil, "Upload-Length", strconv.Itoa(len(data)),
		"Upload-Metadata", "fingerprint MQ==,filename "+base64.StdEncoding.EncodeToString([]byte(name)))
	for path := res.Header.Get("Location"); res.StatusCode/100 == 2; {
		offset, _ := strconv.Atoi(res.Header.Get("Upload-Offset"))
		if offset == len(data) {
			break
		}
		res, _ = f.Request("PATCH", path, data[offset:min(len(data), offset+1<<20)],
			"Upload-Offset", strconv.Itoa(offset), "Content-Type", "application/offset+octet-stream")
	}
	return res.StatusCode
}
