package upgrade_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeOfData checks that the current version finds everything that a user has stored with
// the released program.
func testUpgradeOfData(t *testing.T, old release) {
	f := newReleasedFixtureWithLogins(t, old, dataSettings...)
	d := storeData(f, old)
	f.Node.Stop()
	f.Before = ":"
	f.Start(dataSettings...)
	d.check()
}

// dataSettings turn on the disk cache, make the user an administrator, and split small uploads into segments.
var dataSettings = []string{"CACHE_DISK_SIZE=256MiB", "ADMIN_USERS=777000001", "UPLOAD_SEGMENT_SIZE=1MiB"}

// testUpgradeOfDataInPostgreSQL does what testUpgradeOfData does, for a node of a cluster. Before
// the database is available, the node must know from its files which logins have ended.
func testUpgradeOfDataInPostgreSQL(t *testing.T, old release) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	settings := append(slices.Clone(dataSettings), "DATABASE_URL="+server.URL("postgres"), "CLUSTER_SECRET="+proctest.ClusterSecret,
		fmt.Sprintf("CLUSTER_BIND=127.0.0.1:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.1")
	f := newReleasedFixtureWithLogins(t, old, settings...)
	d, id := storeData(f, old), ownStatus(f).ID
	check.Equal(t, schemaOf(t, server), old.schema)
	f.Node.Stop()
	if err := server.Crash(); err != nil {
		t.Fatal(err)
	}
	f.Node = proctest.StartProcess(t, append(f.Telegram.NodeSettings(f.Data, f.Port), settings...), "serve", "--no-limits")
	wait.Until(t, "the node responds", func() bool { return httpcall.JSON(t.Context(), http.MethodGet, f.URL+"/health", "", nil, nil) == nil })
	check.OK(t, httpcall.JSON(t.Context(), http.MethodGet, f.URL+"/api/cluster", d.active.Access, nil, nil))
	d.wantRefused(f.URL+"/api/cluster", d.ended.Access, "session_revoked")
	if err := server.StartAgain(); err != nil {
		t.Fatal(err)
	}
	proctest.WaitNode(t, f.Node, f.Port)
	d.check()
	if now := ownStatus(f).ID; id == "" || now != id {
		t.Errorf("the id of node %q is %q after the upgrade", id, now)
	}
	migrations := check.Must(filepath.Glob(proctest.Root + "/catalog/internal/migrations/*.sql"))(t)
	check.Equal(t, schemaOf(t, server), len(migrations))
}

func schemaOf(t *testing.T, server *pgtest.Server) (version int) {
	t.Helper()
	db := check.Must(pgx.Connect(t.Context(), server.URL("postgres")))(t)
	defer db.Close(t.Context())
	check.OK(t, db.QueryRow(t.Context(), `SELECT max(version_id) FROM goose_db_version`).Scan(&version))
	return version
}

// ownStatus returns the status of the fixture's own node, as this node reports it.
func ownStatus(f *proctest.Fixture) (n proctest.NodeInStatus) {
	if list := f.StatusNodes(f.URL); len(list) > 0 {
		n = list[0]
	}
	return n
}

// userData is what a user has stored with the released program.
type userData struct {
	*proctest.Fixture
	film          string // id of the film in the library
	want          []byte // SHA-256 of the film
	uploaded      string // id of a file with uploadedBytes; "" = the release took no uploads
	rights        []right
	link          string         // URL of a public link to the film
	active, ended login          // logins of two devices; the second one has logged out
	answers       map[string]any // responses of the released program, by the path of the API request
	used          telegramUse
}

// login has the tokens of a logged-in device, and the URL of a film with a ticket of this login.
type login struct {
	Access  string `json:"access_token"`
	Refresh string `json:"refresh_token"`
	ticket  string
}

// telegramUse says what the node's bots have done at the fake Telegram.
type telegramUse struct {
	Exchanges, Logins int // numbers of key exchanges and of logins by bots
	calls             int // number of downloads of parts of files
}

// filmSize is the size of the film in bytes: ten whole chunks. If a chunk were missing in the disk
// cache, the cache would be smaller than that.
const filmSize = 10 << 20

func storeData(f *proctest.Fixture, old release) *userData {
	t := f.T
	t.Helper()
	film, err := f.SendFile(t.Context(), map[string]any{"media": map[string]any{
		"kind": "video", "file_name": "The Film (1999).mp4", "mime_type": "video/mp4", "duration": 5400, "source": map[string]any{"seed": 5, "size": filmSize},
	}})
	if err != nil {
		t.Fatal(err)
	}
	d := &userData{Fixture: f, film: film, want: proctest.SHA256Of(&proctest.SyntheticReader{Seed: 5, End: filmSize}).Sum(nil), answers: map[string]any{}}
	var films, noir, thrown struct{ ID int }
	d.request(http.MethodPost, "/api/folders", map[string]any{"name": "Films"}, &films)
	d.request(http.MethodPost, "/api/folders", map[string]any{"name": "Noir 🎬", "parent_id": films.ID}, &noir)
	d.request(http.MethodPatch, "/api/files/"+film, map[string]any{"folder_id": noir.ID}, nil)
	d.request(http.MethodPut, "/api/files/"+film+"/progress", map[string]any{"position": 1234, "duration": 5400}, nil)
	var shared struct {
		URL string `json:"public_stream_url"`
	}
	d.request(http.MethodPost, "/api/files/"+film+"/share", nil, &shared)
	d.link = f.URL + shared.URL
	d.request(http.MethodPost, "/api/folders", map[string]any{"name": "Old"}, &thrown)
	d.request(http.MethodDelete, fmt.Sprintf("/api/folders/%d", thrown.ID), nil, nil)
	d.active, d.ended = loginDevice(f, film), loginDevice(f, film)
	if err := httpcall.JSON(t.Context(), http.MethodPost, f.URL+"/api/auth/logout", d.ended.Access, nil, nil); err != nil {
		t.Fatal(err)
	}
	d.checkPlays(d.active.ticket)
	wait.Until(t, "the film is in the disk cache", func() bool { return ownStatus(f).Disk.Bytes >= filmSize })
	d.wantRefused(d.ended.ticket, "", "session_revoked")
	paths := []string{
		"/api/folders/tree", "/api/files?file_type=video", "/api/files/" + film, "/api/files/" + film + "/progress", "/api/files/continue-watching",
		"/api/links", "/api/trash",
	}
	if old.schema >= secondRelease.schema {
		d.upload(old)
	}
	if old.schema >= thirdRelease.schema {
		d.storeNarrowLogins(old, noir.ID)
		paths = append(paths, "/api/profiles")
	}
	if old.schema >= fifthRelease.schema {
		paths = append(paths, d.describeWork()...)
	}
	for _, path := range paths {
		var answer any
		d.request(http.MethodGet, path, nil, &answer)
		d.answers[path] = answer
	}
	d.used = d.countTelegramUse()
	return d
}

func uploadedBytes() []byte { return proctest.EpisodeBytes(6)[:2<<20+77] }

// upload sends a file as a tus client does. Since the third release, it has three segments.
func (d *userData) upload(old release) {
	t, content := d.T, uploadedBytes()
	res, _ := proctest.SendWithToken(t, d.Token, "POST", d.URL+"/api/uploads", nil,
		"Upload-Length", strconv.Itoa(len(content)), "Upload-Metadata", "filename YS5iaW4=")
	check.Equal(t, res.StatusCode, http.StatusCreated)
	path := res.Header.Get("Location")
	if old.schema >= thirdRelease.schema {
		var begun struct {
			Posts int `json:"posts_left"`
		}
		d.request(http.MethodGet, path, nil, &begun)
		check.Equal(t, begun.Posts, 3)
	}
	for offset := 0; offset < len(content); offset += 1 << 20 {
		res, _ := proctest.SendWithToken(t, d.Token, "PATCH", d.URL+path, content[offset:min(offset+1<<20, len(content))],
			"Upload-Offset", strconv.Itoa(offset), "Content-Type", "application/offset+octet-stream")
		check.Equal(t, res.StatusCode, http.StatusNoContent)
	}
	var list struct{ Files []struct{ ID json.Number } }
	d.request(http.MethodGet, "/api/files?search=a.bin", nil, &list)
	check.Equal(t, len(list.Files), 1)
	d.uploaded = list.Files[0].ID.String()
}

// describeWork gives the film a plot and puts it on a list. It returns the paths that show this.
func (d *userData) describeWork() []string {
	var file groupedFile
	wait.Until(d.T, "the film is grouped", func() bool {
		d.request(http.MethodGet, "/api/files/"+d.film, nil, &file)
		return file.Work.ID != 0
	})
	work := fmt.Sprint("/api/works/", file.Work.ID)
	d.request(http.MethodPatch, work, map[string]any{"plot": "It rains."}, nil)
	var list struct{ ID int32 }
	d.request(http.MethodPost, "/api/lists", map[string]any{"name": "Next"}, &list)
	d.request(http.MethodPost, fmt.Sprintf("/api/lists/%d/items", list.ID), map[string]any{"work_id": file.Work.ID}, nil)
	return []string{work, fmt.Sprintf("/api/lists/%d/queue", list.ID)}
}

func (d *userData) request(method, path string, in, out any) {
	d.T.Helper()
	if err := d.API(d.T.Context(), method, path, in, out); err != nil {
		d.T.Fatal(err)
	}
}

// loginDevice logs in another device of the user with a link from the bot.
func loginDevice(f *proctest.Fixture, film string) (l login) {
	f.T.Helper()
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := client.Get(strings.TrimSuffix(f.Control.Base, "/v1") + "/login")
	if err != nil {
		f.T.Fatal(err)
	}
	_ = res.Body.Close()
	_, key, _ := strings.Cut(res.Header.Get("Location"), "#k=")
	var ticket struct{ URLs []string }
	err = httpcall.JSON(f.T.Context(), http.MethodPost, f.URL+"/api/auth/web-link", "", map[string]any{"key": key}, &l)
	if err == nil {
		err = httpcall.JSON(f.T.Context(), http.MethodPost, f.URL+"/api/files/"+film+"/ticket", l.Access, nil, &ticket)
	}
	if err != nil {
		f.T.Fatal(err)
	}
	l.ticket = ticket.URLs[0]
	return l
}

// countTelegramUse returns the current counters of the fake Telegram. All of them must be above 0.
func (d *userData) countTelegramUse() (u telegramUse) {
	d.T.Helper()
	out := struct{ Totals *telegramUse }{&u}
	d.Telegram.GetJSON(d.T, "/stats", &out)
	u.calls = len(d.Fetched(d.T.Context()))
	if u.Logins == 0 || u.Exchanges == 0 || u.calls == 0 {
		d.T.Fatalf("Telegram counted %+v, but the test needs all of them above 0", u)
	}
	return u
}

// checkPlays checks that a URL with a ticket or a public link returns the film without a login.
func (d *userData) checkPlays(url string) {
	d.T.Helper()
	res, err := http.Get(url)
	if err != nil {
		d.T.Fatal(err)
	}
	defer res.Body.Close()
	got := sha256.New()
	if _, err := io.Copy(got, res.Body); err != nil || res.StatusCode != http.StatusOK || !bytes.Equal(got.Sum(nil), d.want) {
		d.T.Errorf("the film at %s returned HTTP status %d and the error %v, or wrong bytes", url, res.StatusCode, err)
	}
}

// wantRefused checks that a request gets the HTTP status 401 with this error code. The access token may be empty.
func (d *userData) wantRefused(url, token, code string) {
	d.T.Helper()
	var header []string
	if token != "" {
		header = []string{"Authorization", "Bearer " + token}
	}
	if res, body := d.GetWith(url, header...); res.StatusCode != http.StatusUnauthorized || !bytes.Contains(body, []byte(code)) {
		d.T.Errorf("%.60s gives the HTTP status %d and %.200s, want 401 and %s", url, res.StatusCode, body, code)
	}
}

// hasStatus reports whether err is an HTTP response with this status.
func hasStatus(err error, status int) bool {
	var s *httpcall.StatusError
	return errors.As(err, &s) && s.StatusCode == status
}

// check checks that the current version finds everything that the user has stored.
func (d *userData) check() {
	t := d.T
	t.Helper()
	for path, want := range d.answers {
		var got any
		if err := httpcall.JSON(t.Context(), http.MethodGet, d.URL+path, d.active.Access, nil, &got); err != nil {
			t.Error(err)
		} else if !includes(got, want) {
			t.Errorf("the response to %s has changed with the upgrade (-released +today)\n%s", path, cmp.Diff(want, got))
		}
	}
	d.wantRefused(d.active.ticket, "", "token_expired") // so an app fetches a new one
	d.wantRefused(d.ended.ticket, "", "token_expired")
	d.checkPlays(d.URL + d.TicketPath(d.film))
	d.checkPlays(d.link)
	d.checkRights()
	refresh := func(l login) error {
		return httpcall.JSON(t.Context(), http.MethodPost, d.URL+"/api/auth/refresh", "", map[string]any{"refresh_token": l.Refresh}, nil)
	}
	if err := refresh(d.active); err != nil {
		t.Errorf("the active login cannot be renewed: %v", err)
	}
	if err := refresh(d.ended); !hasStatus(err, http.StatusUnauthorized) {
		t.Errorf("the ended login was renewed: %v", err)
	}
	if err := httpcall.JSON(t.Context(), http.MethodGet, d.URL+"/api/files", d.ended.Access, nil, nil); !hasStatus(err, http.StatusUnauthorized) {
		t.Errorf("the ended login can list files: %v", err)
	}
	if now := d.countTelegramUse(); now != d.used {
		t.Errorf("the upgraded node must not use Telegram for stored data, but Telegram counted %+v before the upgrade and %+v after it", d.used, now)
	}
	if d.uploaded != "" {
		if res, body := d.GetWith(d.URL + d.TicketPath(d.uploaded)); !bytes.Equal(body, uploadedBytes()) {
			t.Errorf("the uploaded file has wrong bytes; HTTP status %d", res.StatusCode)
		}
	}
	d.SendSynthetic(7, 1000, 0) // the bot must still save files after the upgrade
}

// includes reports whether an API response has all fields of an earlier one with the same values.
// New fields are allowed.
func includes(now, before any) bool {
	switch before := before.(type) {
	case map[string]any:
		now, ok := now.(map[string]any)
		for name, v := range before {
			new, there := now[name]
			ok = ok && there && includes(new, v)
		}
		return ok
	case []any:
		now, ok := now.([]any)
		return ok && slices.EqualFunc(now, before, includes)
	}
	return now == before
}
