package backups_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// waitLine waits for a line that matches the pattern, and returns its first group.
func waitLine(r *proctest.UploadRun, pattern string) string {
	r.T.Helper()
	groups := r.ReadUntil(regexp.MustCompile(pattern))
	if groups == nil {
		r.T.Fatalf("the command has ended without a line like %q:\n%s", pattern, &r.Out)
	}
	return groups[1]
}

// writeOriginal writes a file whose content is its path below dir.
func writeOriginal(t *testing.T, dir, name string, age time.Duration) {
	t.Helper()
	path := filepath.Join(dir, name)
	for _, err := range []error{
		os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(name), 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(-age)),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
}

func limitPosts(f *proctest.Fixture, perMinute int) {
	f.T.Helper()
	if err := f.Control.Do(f.T.Context(), http.MethodPatch, "/limits", map[string]any{"send": map[string]any{"posts_per_minute": perMinute}}, nil); err != nil {
		f.T.Fatal(err)
	}
}

// wantOriginal checks that the library has a file from writeOriginal at this path. ReadLibrary must come first.
func wantOriginal(f *proctest.Fixture, path, content string) {
	f.T.Helper()
	id := f.Files[strings.ToLower(path)]
	if id == "" {
		f.T.Fatalf("the library has no file %s", path)
	}
	if got, err := io.ReadAll(proctest.OpenURL(f.T, f.URL+f.TicketPath(id)).Body); err != nil || string(got) != content {
		f.T.Errorf("%s has the content %q (%v), want %q", path, got, err, content)
	}
}

func TestUploadCommandSendsACollectionOnce(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixture(t, "--bots=1")
	count := 24
	if needs.LongVariant() {
		count = 10_000
		limitPosts(f, 1000)
	}
	name := func(i int) string { return fmt.Sprintf("Papers/Year %d/Month %d/Página %d.txt", i%2, i/2%12, i) }
	original, copied := t.TempDir(), t.TempDir()
	for i := range count {
		writeOriginal(t, original, name(i), 24*time.Hour)
		writeOriginal(t, copied, name(i), time.Minute)
	}
	env := []string{"XDG_CONFIG_HOME=" + t.TempDir()}
	upload := func(dir string, args ...string) *proctest.UploadRun {
		return &proctest.UploadRun{
			Process: proctest.StartProcess(t, env, append([]string{"upload", filepath.Join(dir, "Papers"), "--to", "Home/"}, args...)...),
		}
	}
	type counts struct {
		Uploaded     int `json:"bytes_uploaded"`
		Floods       int
		WhileFlooded int `json:"calls_while_flooded"`
	}
	inTelegram := func() counts {
		var stats struct{ Totals counts }
		f.Telegram.GetJSON(t, "/stats", &stats)
		return stats.Totals
	}

	first := upload(original, "--server", strings.TrimPrefix(f.URL, "http://"))
	f.SayToBot(waitLine(first, `Send the code (\d+)`))
	f.PressButton("Which number", waitLine(first, `Choose the number (\d+)`))
	first.WantEnd(0, fmt.Sprintf("Sent: %d files", count))
	if err := f.ReadLibrary(t.Context()); err != nil || len(f.Files) != count {
		t.Fatalf("the library has %d files (%v), want %d", len(f.Files), err, count)
	}
	for i := 0; i < count; i += count / 4 {
		wantOriginal(f, "Home/"+name(i), name(i))
	}

	before := inTelegram()
	for _, dir := range []string{original, copied} {
		upload(dir).WantEnd(0, "Sent: 0 files", fmt.Sprintf("In the library already: %d files", count))
	}
	if after := inTelegram(); after != before || before.Uploaded == 0 {
		t.Errorf("Telegram counted %+v after the first run, and %+v after two more", before, after)
	}

	// Telegram allows no further post for a minute. Also a command that is started again causes no call.
	limitPosts(f, 1)
	for i := range 6 {
		writeOriginal(t, original, name(count+i), time.Hour)
	}
	for range 2 {
		waiting := upload(original)
		waitLine(waiting, `^(Waiting)`)
		waiting.Cmd.Process.Signal(os.Interrupt)
		waiting.WantEnd(1, "Not finished: ")
	}
	if after := inTelegram(); after.Floods == before.Floods || after.WhileFlooded != 0 {
		t.Errorf("Telegram counted %+v, want a flood wait and no call during it", after)
	}
}

// withoutRootRights is a shell command that lets the rest run without root's right to read each file.
const withoutRootRights = `[ "$(id -u)" != 0 ] || exec setpriv --inh-caps=-all --bounding-set=-dac_override,-dac_read_search "$0" "$@"`

func TestUploadCommandNamesBadFiles(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixture(t, "--bots=1")
	var password struct{ Password string }
	dir := t.TempDir()
	good := map[string]string{"F/a good one": "F/a good one", "F/Am\xe9lie": "F/Amélie", "F/z/last": "F/z/last"}
	for name := range good {
		writeOriginal(t, dir, name, time.Hour)
	}
	for _, name := range []string{"F/unreadable", "F/empty\x1b[2J", "F/vanishing", "F/too large", "F/Thumbs.db"} {
		writeOriginal(t, dir, name, time.Hour)
	}
	path := func(name string) string { return filepath.Join(dir, "F", name) }
	resize := func(name string, size int64) error {
		if err := os.Truncate(path(name), size); err != nil {
			return err
		}
		return os.Chtimes(path(name), time.Time{}, time.Now().Add(-time.Hour))
	}
	for _, err := range []error{
		f.API(t.Context(), http.MethodPost, "/api/auth/app-passwords", map[string]any{"name": "NAS", "scope": "upload"}, &password),
		os.Chmod(path("unreadable"), 0), os.Mkdir(path("closed"), 0), os.Symlink("..", path("z/loop")), syscall.Mkfifo(path("pipe"), 0o600),
		resize("empty\x1b[2J", 0), resize("vanishing", 1<<30), resize("too large", teleplay.MaxSegmentedSize+1),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}

	env := []string{"XDG_CONFIG_HOME=" + t.TempDir(), "TELEPLAY_TOKEN=" + password.Password}
	run := &proctest.UploadRun{Process: proctest.StartProcessUnder(t, withoutRootRights, env, "upload", "--server", f.URL+"/", path(""), "--limit", "1MB/s")}
	isUnfinished := func() bool {
		var list struct {
			Uploads []struct {
				Name string `json:"file_name"`
			}
		}
		return f.API(t.Context(), http.MethodGet, "/api/uploads", nil, &list) != nil || strings.Contains(fmt.Sprint(list), "vanishing")
	}
	wait.Until(t, "the upload of the file that will vanish has begun", isUnfinished)
	if err := os.Remove(path("vanishing")); err != nil {
		t.Fatal(err)
	}
	run.WantEnd(1, "Sent: 3 files", "unfinished downloads: 1 file", "Not sent: 7 files",
		"/unreadable: it cannot be read: permission denied", "/closed: it cannot be read: permission denied", `/empty\x1b[2J: it is empty`,
		"/vanishing: it does not exist, or has vanished", "/too large: it is too large", "/z/loop: it is a loop of links", "/pipe: it is a pipe")
	if isUnfinished() {
		t.Error("the upload of the vanished file was not cancelled")
	}
	if err := f.ReadLibrary(t.Context()); err != nil || len(f.Files) != len(good) {
		t.Fatalf("the library has the files %v (%v), want %d", f.Files, err, len(good))
	}
	for content, path := range good {
		wantOriginal(f, path, content)
	}
}
