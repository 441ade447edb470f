package platforms_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io/fs"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestNodeFromSetUpToKill(t *testing.T) {
	needs.Program(t, "ffmpeg")
	useOddPaths(t)
	m := newMachine(t)
	m.env = append(m.env, "FFMPEG_PATH=", "CONVERT_PICTURES=0")
	m.setUp()
	m.serve()
	m.run(1, "another process uses the data directory", "serve")
	m.run(0, "converts sound and containers", "doctor")
	film := m.send(1, 3*cacheSize+123)
	paused := proctest.OpenURL(t, m.URL+m.TicketPath(film.ID))
	m.readRanges(film)
	m.uploadPhoto()
	m.convertSound()
	check.Equal(t, proctest.SHA256Of(paused.Body).Sum(nil), proctest.SHA256Of(&proctest.SyntheticReader{Seed: film.Seed, End: film.Size}).Sum(nil))
	m.checkLog()

	m.Node.Kill()
	m.serve()
	if m.metric(`cache_bytes{tier="disk"}`) == 0 {
		t.Error("the disk cache is empty after the kill")
	}
	m.PlayAt(m.URL, film)
	check.Equal(t, m.metric(`disk_chunks_total{what="damaged"}`), 0.0)
	stop(m.Node)
	m.checkLog()
	m.checkCacheSize()
	m.run(0, "the data directory is writable", "doctor")
}

func (m *machine) metric(name string) float64 {
	m.T.Helper()
	value, ok := proctest.MetricAt(http.DefaultClient, fmt.Sprint("127.0.0.1:", m.Port+1), "teleplay_"+name)
	if !ok {
		m.T.Fatal("the node has no metric", name)
	}
	return value
}

// readRanges lets three viewers seek until the disk cache has turned over twice, and has served them too.
func (m *machine) readRanges(film proctest.SyntheticFilm) {
	random := rand.New(rand.NewPCG(1, 1))
	wait.Until(m.T, "the disk cache has turned over", func() bool {
		var viewers sync.WaitGroup
		for range 3 {
			want := make([]byte, 1+random.IntN(3<<20))
			from := random.Int64N(film.Size - int64(len(want)))
			proctest.FillSynthetic(want, film.Seed, from)
			viewers.Go(func() {
				var got bytes.Buffer
				status, _, err := m.Get(film.ID, fmt.Sprintf("bytes=%d-%d", from, from+int64(len(want))-1), &got)
				if err != nil || status != http.StatusPartialContent || !bytes.Equal(got.Bytes(), want) {
					m.T.Errorf("%d bytes from %d: status %d, %v, or wrong bytes", len(want), from, status, err)
				}
			})
		}
		viewers.Wait()
		m.checkCacheSize()
		return m.T.Failed() || (m.metric(`disk_chunks_total{what="evicted"}`) >= 2*cacheSize>>20 && m.metric(`disk_chunks_total{what="read"}`) >= 5)
	})
}

// checkCacheSize adds up the files of the disk cache. It lists all before it measures any, so a file that replaces another is not counted too.
func (m *machine) checkCacheSize() {
	var names []string
	cache := os.DirFS(filepath.Join(m.Data, "cache"))
	check.OK(m.T, fs.WalkDir(cache, ".", func(name string, _ fs.DirEntry, err error) error {
		names = append(names, name)
		return err
	}))
	var sum int64
	for _, name := range names {
		if info, err := fs.Stat(cache, name); err == nil && !info.IsDir() {
			sum += info.Size()
		}
	}
	if sum > cacheSize {
		m.T.Errorf("the disk cache has %d bytes, want at most %d", sum, cacheSize)
	}
}

// uploadPhoto runs "teleplay upload". The node keeps a temporary copy of a photo, and logs a warning if it cannot.
func (m *machine) uploadPhoto() {
	var photo, got bytes.Buffer
	check.OK(m.T, jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 900, 600)), nil))
	dir := m.T.TempDir()
	check.OK(m.T, os.WriteFile(filepath.Join(dir, "Море.JPG"), photo.Bytes(), 0o600))
	check.OK(m.T, os.Chtimes(filepath.Join(dir, "Море.JPG"), time.Time{}, time.Unix(1e9, 0))) // the command waits for a new file
	env := []string{"TELEPLAY_TOKEN=" + m.Token, "XDG_CONFIG_HOME=" + dir, "AppData=" + dir, "HOME=" + dir}
	proctest.StartProcess(m.T, env, "upload", "--server", m.URL, filepath.Join(dir, "Море.JPG")).Finish(0, "")
	check.OK(m.T, m.ReadLibrary(m.T.Context()))
	if _, _, err := m.Get(m.Files["море.jpg"], "", &got); err != nil || !bytes.Equal(got.Bytes(), photo.Bytes()) {
		m.T.Errorf("the uploaded photo has other bytes (%v); the library has %v", err, m.Files)
	}
}

// convertSound plays a film with a tone in AC-3, which browsers cannot decode.
func (m *machine) convertSound() {
	const seconds, hertz = 12, 440
	t, dir := m.T, m.T.TempDir()
	program := check.Must(ffmpeg.Find(t.Context(), ffmpeg.Options{}))(t).Path()
	run := func(args string) []byte {
		cmd := exec.CommandContext(t.Context(), program, strings.Fields("-nostdin -loglevel error "+args)...)
		cmd.Dir = dir
		return check.Must(cmd.Output())(t)
	}
	run(fmt.Sprintf("-f lavfi -i testsrc2=160x90:5 -f lavfi -i sine=%d:r=48000 -t %d -c:v libx264 -g 10 -c:a ac3 film.mkv", hertz, seconds))
	media := map[string]any{"kind": "video", "file_name": "Film.mkv", "source": map[string]any{"path": filepath.Join(dir, "film.mkv")}}
	id := check.Must(m.SendFile(t.Context(), map[string]any{"media": media}))(t)
	load := func(name string) []byte {
		response, body := m.GetWith(m.URL+"/api/files/"+id+"/converted/copy-stereo0/"+name, "Authorization", "Bearer "+m.Token)
		if response.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s: %s", name, response.Status, body)
		}
		return body
	}
	playlist, converted := load("index.m3u8?viewer=tv"), load("init.mp4?viewer=tv")
	for line := range strings.FieldsSeq(string(playlist)) {
		if line[0] != '#' {
			converted = append(converted, load(line)...)
		}
	}
	check.OK(t, os.WriteFile(filepath.Join(dir, "converted.mp4"), converted, 0o600))
	waves, samples := 0, run("-c:a aac -i converted.mp4 -ac 1 -ar 8000 -f s8 -")
	for i := 1; i < len(samples); i++ {
		if int8(samples[i-1]) < 4 && int8(samples[i]) >= 4 {
			waves++
		}
	}
	if heard := float64(waves) / hertz; math.Abs(heard-seconds) > 0.2 {
		t.Errorf("the converted film has %.2f s of the tone in AAC, want %d", heard, seconds)
	}
}

// checkLog fails if the node has complained of its machine.
func (m *machine) checkLog() {
	for line := range strings.Lines(m.Node.Log()) {
		if complaint.MatchString(line) && !expected.MatchString(line) {
			m.T.Error("the node has logged:", line)
		}
	}
}

var (
	complaint = regexp.MustCompile(`WARN|ERROR`)
	expected  = regexp.MustCompile(`another MTProto server|PowerCreateRequest: Call not implemented`) // the latter in Wine
)

func TestDemoWithTwoNodes(t *testing.T) {
	onLinuxOnlyInSoak(t)
	useOddPaths(t)
	port := freeport.For(t)
	args := []string{"demo", "--json", "--nodes=2", "--bots=1", fmt.Sprint("--listen=127.0.0.1:", port), fmt.Sprint("--control=127.0.0.1:", port+2)}
	p := proctest.StartProcess(t, nil, args...)
	var ready demo.Ready
	p.ReadLine(&ready)
	f := proctest.Fixture{T: t, Client: demo.Client{Control: demo.ControlAPI{Base: ready.ControlURL}, Node: ready.URL, User: ready.User, Bot: ready.Bot}}
	check.OK(t, f.Login(t.Context()))
	film := proctest.SyntheticFilm{ID: f.SendSynthetic(1, 9<<20, 0), Seed: 1, Size: 9 << 20}
	for _, node := range ready.Nodes {
		f.PlayAt(node.URL, film)
	}

	// Without its Telegram, the demo stops its nodes as after ctrl-c, which a test cannot press on Windows.
	check.OK(t, check.Must(os.FindProcess(ready.Telegram.PID))(t).Kill())
	check.Equal(t, p.WaitExit(), 1)
	if _, err := os.Stat(ready.Data); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the demo has left its directory: %v", err)
	}
}
