package operation_test

import (
	"cmp"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestDemoKeepsItsData stops a demo and starts it again with the same data directory. The library
// must be the same, and no bot may log in again.
func TestDemoKeepsItsData(t *testing.T) {
	timed := needs.IdleMachine(t)
	t.Parallel()
	data := t.TempDir()
	ports := []int{freeport.For(t), freeport.For(t)}
	start := func() (*proctest.Process, demo.Ready) {
		p := proctest.StartProcess(t, nil, "demo", "--json", "--data="+data,
			fmt.Sprintf("--listen=127.0.0.1:%d", ports[0]), fmt.Sprintf("--control=127.0.0.1:%d", ports[1]))
		var r demo.Ready
		p.ReadLine(&r)
		return p, r
	}
	first, r := start()
	hasUsers := r.User != 0 && len(r.Users) == 2 && r.Users[0] == r.User
	if r.PID != first.Cmd.Process.Pid || r.Data != data || len(r.Nodes) != 1 || r.Bot == 0 || !hasUsers {
		t.Errorf("the demo reported wrong values when it was ready: %+v", r)
	}
	before := demoFiles(t, r)
	for _, want := range []libraryFile{
		{"Other", demo.LargestFile.Name}, {"Colony (2020)", "Colony (2020).mp4"}, {"Colony (2020)", "movie.nfo"}, {"Salt Road (2019)", "poster.jpg"},
		{"Season 02", "Northern Waters - S02E02 - Ice.en.srt"}, {"Small Steps (2024)", "cover.jpg"}, {"Pictures", "Dusk.jpg"},
	} {
		if !slices.Contains(before, want) {
			t.Errorf("the library of the demo lacks %v: %v", want, before)
		}
	}
	film := loginToDemo(t, r)
	wait.Until(t, "the node finds out the length of a film that was sent as a file", func() bool {
		var found struct{ Files []struct{ Duration float64 } }
		err := film.API(t.Context(), http.MethodGet, "/api/files?search=countdown", nil, &found)
		return err == nil && len(found.Files) == 1 && found.Files[0].Duration > 1
	})
	var state health.Status
	if err := httpcall.JSON(t.Context(), http.MethodGet, r.Nodes[0].PrivateURL+"/status", "", nil, &state); err != nil ||
		state.DataDir != filepath.Join(data, "node-1") || "http://"+state.Address != r.URL {
		t.Errorf("the node's status cannot be read (%v) or has a wrong directory or address: %+v", err, state)
	}
	started := time.Now()
	if err := first.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if status := first.WaitExit(); status != 0 {
		t.Errorf("after SIGTERM the demo ended with exit code %d\n%s", status, first.Log())
	}
	if d := time.Since(started); timed && d > 10*time.Second {
		t.Errorf("the demo needed %v to stop, want at most 10 s", d)
	}
	for _, pid := range []int{r.Telegram.PID, r.Nodes[0].PID} {
		if syscall.Kill(pid, 0) == nil {
			t.Errorf("after the end of the demo its child process %d is still running", pid)
		}
	}

	second, r := start()
	after := demoFiles(t, r)
	if fmt.Sprint(before) != fmt.Sprint(after) {
		t.Errorf("the library has changed with the restart of the demo\nbefore %v\nafter  %v", before, after)
	}
	var stats struct {
		Totals struct{ Exchanges, Logins int }
	}
	if err := (demo.ControlAPI{Base: r.ControlURL}).Do(t.Context(), http.MethodGet, "/stats", nil, &stats); err != nil {
		t.Fatal(err)
	}
	if stats.Totals.Exchanges != 0 || stats.Totals.Logins != 0 {
		t.Errorf("the second start caused logins or key exchanges: %+v", stats.Totals)
	}

	// A second demo with the same data directory must fail, whatever its ports are.
	third := proctest.StartProcess(t, nil, "demo", "--json", "--data="+data,
		fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
	if status := third.WaitExit(); status != 1 || !strings.Contains(third.Log(), "another process uses the data directory") {
		t.Errorf("a second demo on one directory: exit code %d\n%s", status, third.Log())
	}
	// The demo's child processes must end together with the demo, even if the demo is killed.
	second.Kill()
	for _, pid := range []int{r.Telegram.PID, r.Nodes[0].PID} {
		wait.Until(t, "the child processes of the killed demo end", func() bool { return syscall.Kill(pid, 0) != nil || isZombie(pid) })
	}
}

// isZombie reports whether a process has ended but still has an entry in the process table.
func isZombie(pid int) bool {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	_, rest, _ := strings.Cut(string(b), ") ")
	return err == nil && strings.HasPrefix(rest, "Z")
}

// samplePath returns the path of a folder of the sample library. A demo with a part of the library starts faster.
func samplePath(t *testing.T, folder string) string {
	t.Helper()
	path, err := filepath.Abs(filepath.Join(proctest.SampleDir, folder))
	if err != nil {
		t.Fatal(err)
	}
	return path
}

type libraryFile struct{ Folder, Name string }

func loginToDemo(t *testing.T, r demo.Ready) demo.Client {
	t.Helper()
	l := demo.Client{Control: demo.ControlAPI{Base: r.ControlURL}, Node: r.URL, User: r.User, Bot: r.Bot}
	if err := l.Login(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l
}

// demoFiles returns the files in the library of a demo, as the demo's user sees them.
func demoFiles(t *testing.T, r demo.Ready) (list []libraryFile) {
	t.Helper()
	l := loginToDemo(t, r)
	var folders []struct {
		ID   int
		Name string
	}
	if err := l.API(t.Context(), http.MethodGet, "/api/folders?all=1", nil, &folders); err != nil {
		t.Fatal(err)
	}
	names := map[int]string{0: ""}
	for _, f := range folders {
		names[f.ID] = f.Name
	}
	for id, name := range names {
		for page := 1; ; page++ {
			var files struct {
				Files []struct {
					Name string `json:"file_name"`
				}
			}
			if err := l.API(t.Context(), http.MethodGet, fmt.Sprintf("/api/files?folder_id=%d&per_page=100&page=%d", id, page), nil, &files); err != nil {
				t.Fatal(err)
			}
			for _, f := range files.Files {
				list = append(list, libraryFile{name, f.Name})
			}
			if len(files.Files) < 100 {
				break
			}
		}
	}
	sortFiles(list)
	return list
}

// TestDemoResumesFill checks that a demo that was killed while it filled its library continues to
// fill it at the next start.
func TestDemoResumesFill(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	start := func() (*proctest.Process, demo.Ready) {
		p := proctest.StartProcess(t, nil, "demo", "--json", "--data="+data, "--library="+samplePath(t, "Music"),
			fmt.Sprintf("--listen=localhost:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
		var r demo.Ready
		p.ReadLine(&r)
		return p, r
	}
	p, r := start()
	before := demoFiles(t, r)
	// Move a file out of its folder, as if the demo had been killed after it sent the file to the
	// bot and before it moved the file into the folder.
	l := demo.Client{Control: demo.ControlAPI{Base: r.ControlURL}, Node: r.URL, User: r.User, Bot: r.Bot}
	if err := cmp.Or(l.Login(t.Context()), l.ReadLibrary(t.Context())); err != nil {
		t.Fatal(err)
	}
	if err := l.API(t.Context(), http.MethodPatch, "/api/files/"+l.Files["the oscillators/small steps (2024)/03 - home again.mp3"],
		map[string]any{"folder_id": 0}, nil); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(data, demo.LibraryMarker)); err != nil {
		t.Fatal(err)
	}
	p.Kill()
	for _, pid := range []int{r.Telegram.PID, r.Nodes[0].PID} {
		wait.Until(t, "the child processes of the killed demo end", func() bool { return syscall.Kill(pid, 0) != nil || isZombie(pid) })
	}
	_, r = start()
	if after := demoFiles(t, r); fmt.Sprint(before) != fmt.Sprint(after) {
		t.Errorf("the restarted demo did not complete its library\nbefore %v\nafter  %v", before, after)
	}
}

// TestDemoWithOwnFiles checks that a demo adds all media files of a directory to its library, with
// their folders. Its output must name the media files that it skips.
func TestDemoWithOwnFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"...And Justice/a.mp3", "S.H.I.E.L.D./one.mkv", "Films/b.mp4", "films/c.mp4", "top.jpg", "notes.txt"} {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(name), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	photo, _ := demo.SampleFiles.ReadFile("sample/Pictures/Dusk.jpg")
	if err := os.WriteFile(filepath.Join(dir, "top.jpg"), photo, 0o644); err != nil {
		t.Fatal(err)
	}
	for i := range 150 { // more files than the API returns in one response
		if err := os.WriteFile(filepath.Join(dir, "Films", fmt.Sprintf("many %d.mp3", i)), []byte{byte(i)}, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("nowhere", filepath.Join(dir, "broken.mp4")); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Mkfifo(filepath.Join(dir, "pipe.mp3"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "empty.mkv"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	p := proctest.StartProcess(t, nil, "demo", "--json", "--library="+dir,
		fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
	var r demo.Ready
	p.ReadLine(&r)
	found := map[string]int{}
	for _, f := range demoFiles(t, r) {
		found[f.Folder]++
	}
	if found["...And Justice"] != 1 || found["S.H.I.E.L.D."] != 1 || found["Films"]+found["films"] != 152 || found[""] != 1 || len(found) != 4 {
		t.Errorf("the library has wrong numbers of files in its folders: %v", found)
	}
	client := loginToDemo(t, r)
	wait.Until(t, "the photo has a thumbnail, although Telegram has none", func() bool {
		var list struct {
			Files []struct{ Placeholder string }
		}
		return client.API(t.Context(), "GET", "/api/files", nil, &list) == nil && list.Files[0].Placeholder != ""
	})
	var people []any
	if err := client.API(t.Context(), "GET", "/api/people", nil, &people); err != nil || len(people) != 1 {
		t.Errorf("the demo has the other people %v (error %v), want one", people, err)
	}
	for _, name := range []string{"broken.mp4", "pipe.mp3", "empty.mkv"} {
		if !strings.Contains(p.Log(), name) {
			t.Errorf("the output does not say that %s was skipped:\n%s", name, p.Log())
		}
	}
}

func TestDemoEndsWithLastNode(t *testing.T) {
	t.Parallel()
	p := proctest.StartProcess(t, nil, "demo", "--json", "--library="+t.TempDir(),
		fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
	var r demo.Ready
	p.ReadLine(&r)
	if err := syscall.Kill(r.Nodes[0].PID, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if status := p.WaitExit(); status != 1 || !strings.Contains(p.Log(), "node-1 has ended") {
		t.Errorf("after its only node was killed, the demo has the exit code %d\n%s", status, p.Log())
	}
	if _, err := os.Stat(r.Data); !os.IsNotExist(err) {
		t.Errorf("the demo's temporary directory was not deleted: %v", err)
	}
}

func TestDemoRefusesRealTokens(t *testing.T) {
	env := []string{"TELEGRAM_BOT_TOKEN=123456:real-token-of-somebody"}
	status, _, stderr := proctest.RunCommand(t, env, "demo", fmt.Sprintf("--listen=0.0.0.0:%d", freeport.For(t)))
	if status != 2 || !strings.Contains(stderr, "real tokens") {
		t.Errorf("a demo on a public address must not start with real tokens in the environment, but has the exit code %d and the message %q", status, stderr)
	}
}

func sortFiles(list []libraryFile) {
	slices.SortFunc(list, func(a, b libraryFile) int {
		return cmp.Or(cmp.Compare(a.Folder, b.Folder), cmp.Compare(a.Name, b.Name))
	})
}
