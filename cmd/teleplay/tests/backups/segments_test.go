package backups_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// segmentedFilm is a file on the disk that is uploaded in segments.
type segmentedFilm struct {
	*os.File
	size, segmentSize int64
}

// newSegmentedFilm writes a film that has 4 KiB of random bytes in each step, and holes between them.
func newSegmentedFilm(t *testing.T, size, segmentSize, step int64) segmentedFilm {
	path := filepath.Join(t.TempDir(), "Long film.mkv")
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	for at := int64(0); at < size && err == nil; at += step {
		_, err = io.Copy(io.NewOffsetWriter(file, at), &proctest.SyntheticReader{Seed: 1, At: at, End: min(at+4<<10, size)})
	}
	if err != nil || file.Truncate(size) != nil || os.Chtimes(path, time.Time{}, time.Unix(1e9, 0)) != nil {
		t.Fatalf("writing %s failed: %v", path, err)
	}
	return segmentedFilm{file, size, segmentSize}
}

// TestFilmSurvivesKills uploads a film of many segments with the command. The command and the node are each killed
// twice, and a part expires. Three nodes must then have the right bytes, also after a restore from a backup that was
// made during the upload, and after a rebuild. In "make soak" the film has 9 GB, for which the fake needs as much disk.
func TestFilmSurvivesKills(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := "export CLUSTER_SECRET='" + proctest.ClusterSecret + "' CLUSTER_ADVERTISE=127.0.0.1 CLUSTER_BIND=" + seed
	var film segmentedFilm
	savePart := "upload.saveBigFilePart"
	if needs.LongVariant() {
		film = newSegmentedFilm(t, 9e9, teleplay.SegmentSize, 128<<10)
	} else {
		film = newSegmentedFilm(t, 24<<20+77, 2560<<10, 4<<10)
		savePart, settings = "upload.saveFilePart", settings+" UPLOAD_SEGMENT_SIZE=2560KiB"
	}
	f := proctest.NewBackupFixtureUnder(t, settings, 1, "", "--bots=3", "--data="+t.TempDir())
	f.Seed = seed
	f.Must(f.People[0].Login(t.Context()))
	var app struct{ Password string }
	f.Call(f.People[0], "POST", "/api/auth/app-passwords", map[string]any{"name": "upload", "scope": "upload"}, &app)
	backup := filepath.Join(t.TempDir(), "backup")

	parts := film.size / (512 << 10)
	waitWhileUploading := func(what string, ok func() bool) {
		t.Helper()
		wait.WhileAdvancing(t, what, func() (int, bool) {
			sent := f.Telegram.CountCalls(t, savePart)
			if int64(sent) > 10*parts {
				t.Fatalf("the node has sent %d parts of a film that has %d", sent, parts)
			}
			return sent, ok()
		})
	}
	// hold lets Telegram answer so many more calls of a method, and then none. waitHeld returns at the first call without an answer.
	hold := func(method string, calls int64) (waitHeld func()) {
		if calls > 0 {
			f.InTelegram("POST", "/faults", map[string]any{"method": method, "count": calls, "do": map[string]any{}}, nil)
		}
		var fault struct{ ID, Hits int }
		f.InTelegram("POST", "/faults", map[string]any{"method": method, "count": 0, "do": map[string]any{"drop": true}}, &fault)
		return func() {
			t.Helper()
			waitWhileUploading("the node calls "+method, func() bool {
				f.InTelegram("GET", fmt.Sprint("/faults/", fault.ID), nil, &fault)
				return fault.Hits > 0
			})
		}
	}
	var client *proctest.Process
	startClient := func() {
		client = proctest.StartProcess(t, []string{"TELEPLAY_TOKEN=" + app.Password, "XDG_CONFIG_HOME=" + t.TempDir()},
			"upload", film.Name(), "--server", f.URL, "--to", "Films")
	}
	kill := func(p *proctest.Process) {
		p.Kill()
		f.InTelegram("DELETE", "/faults", nil, nil)
	}
	hold(savePart, parts/3)
	waitHeld := hold("messages.uploadMedia", 0)
	startClient()
	waitHeld() // a segment has all its parts, and is not joined yet
	kill(f.Node)
	f.InTelegram("POST", "/uploads/expire", map[string]any{"part": 1}, nil)
	waitHeld = hold(savePart, parts/6)
	f.Serve()
	waitHeld()
	kill(f.Node)
	waitHeld = hold(savePart, parts/6)
	f.Serve()
	waitHeld()
	kill(client)
	waitHeld = hold(savePart, parts/6)
	startClient()
	waitHeld()
	kill(client)
	f.Run(0, "", "backup", backup)
	startClient()
	waitWhileUploading("the command ends", client.HasEnded)
	if status := client.WaitExit(); status != 0 {
		t.Fatalf("the command ended with exit code %d", status)
	}
	var stats struct {
		Accounts map[string]struct {
			Methods map[string]struct{ Errors map[string]int }
		}
	}
	f.InTelegram("GET", "/stats", nil, &stats)
	if refused := stats.Accounts[fmt.Sprint(f.Telegram.Bots[0].ID)].Methods["messages.uploadMedia"].Errors; !strings.Contains(fmt.Sprint(refused), "MISSING") {
		t.Errorf("Telegram has missed no part; it has refused to join segments with %v", refused)
	}
	posts := slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return !strings.Contains(p.Text, "Long film.mkv") })
	if want := (film.size + film.segmentSize - 1) / film.segmentSize; int64(len(posts)) != want {
		t.Errorf("the channel has %d posts of the film, want %d", len(posts), want)
	}
	got := sha256.New()
	if status, _, err := f.Get(checkSegmentedFilm(f, film), "", got); err != nil ||
		!bytes.Equal(got.Sum(nil), proctest.SHA256Of(io.NewSectionReader(film, 0, film.size)).Sum(nil)) {
		t.Errorf("the whole film has another SHA-256; HTTP status %d, error %v", status, err)
	}

	f.Node.Kill()
	f.Data = t.TempDir()
	proctest.WantText(t, f.Run(0, f.Key+"\n", "restore", backup), "back with their senders: 1\n", "no longer has: 0\n")
	f.Serve()
	checkSegmentedFilm(f, film)

	f.Node.Kill()
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
	}
	proctest.WantText(t, f.Run(0, "", "rebuild"), "back with their senders: 1\n", "no longer has: 0\n")
	f.Serve()
	checkSegmentedFilm(f, film)
}

// checkSegmentedFilm checks that the film is the library's only file, and returns its id. It reads a random range
// across each border, at the leader and at two followers that it starts with empty caches.
func checkSegmentedFilm(f *proctest.BackupFixture, film segmentedFilm) (id string) {
	f.T.Helper()
	files := f.Rows(`SELECT name || '/' || file_name || ' ' || file_size FROM files LEFT JOIN folders d ON d.id = folder_id`)
	if want := fmt.Sprint("Films/Long film.mkv ", film.size); !slices.Equal(files, []string{want}) {
		f.T.Fatalf("the library has the files %q, want %q", files, want)
	}
	f.Must(f.People[0].Login(f.T.Context()))
	id, f.Token = f.Rows(`SELECT id FROM files`)[0], f.People[0].Token
	nodes := []string{f.URL}
	for i := range 2 {
		p, url := f.JoinNode(fmt.Sprintf("127.0.0.%d:%d", 2+i, freeport.For(f.T)))
		defer p.Kill()
		nodes = append(nodes, url)
	}
	for _, url := range nodes {
		there := *f.Fixture
		there.URL = url
		for border := film.segmentSize; border < film.size; border += film.segmentSize {
			start, end := border-1-f.Random.Int64N(1<<20), min(film.size, border+1+f.Random.Int64N(1<<20))
			var got bytes.Buffer
			status, _, err := there.Get(id, fmt.Sprintf("bytes=%d-%d", start, end-1), &got)
			if want, _ := io.ReadAll(io.NewSectionReader(film, start, end-start)); err != nil || !bytes.Equal(got.Bytes(), want) {
				f.T.Errorf("%s has wrong bytes from %d to %d; HTTP status %d, error %v", url, start, end, status, err)
			}
		}
	}
	return id
}
