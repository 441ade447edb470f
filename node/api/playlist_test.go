package api_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// hostileNames contains file names, each with the form that it must have in a playlist. Some of the
// names could break out of their line or reverse the text direction.
var hostileNames = [][2]string{
	{"01 one.wav", "01 one.wav"},
	{"02 two\u2028#EXTINF:9,evil\u2029http://evil.test/\u202egpj.wav", "02 two#EXTINF:9,evilhttp:__evil.test_gpj.wav"},
	{"03 #EXTM3U, \"three\" %0a ü.wav", "03 #EXTM3U, \"three\" %0a ü.wav"},
}

// A downloaded playlist of a folder works in mpv and VLC without a login. Both play the files in
// the right order, and mpv shows the right titles.
func TestPlaylist(t *testing.T) {
	sound := silentWAV()
	var mu sync.Mutex
	var opened []string
	srv := newTestServer(t, sameMachine, func(o *apitest.Options) {
		o.Limits.Off = true
		o.Open = func(_ string, f teleplay.File, r teleplay.Range) api.Stream {
			mu.Lock()
			defer mu.Unlock()
			if len(opened) == 0 || opened[len(opened)-1] != f.Name {
				opened = append(opened, f.Name)
			}
			return instantStream{bytes.NewReader(sound[r.Start:r.End()])}
		}
	})
	takeOpened := func() (names []string) {
		mu.Lock()
		defer mu.Unlock()
		names, opened = opened, nil
		return names
	}
	token := srv.Login(srv.Ada).AccessToken
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Töne", 0)
	check.OK(t, err)
	below, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "More", folder.ID)
	check.OK(t, err)
	var names, titles []string
	for i, n := range hostileNames {
		f := teleplay.File{Name: n[0], Size: int64(len(sound)), Kind: teleplay.Audio, MIME: "audio/wav", Folder: folder.ID, Duration: 0.1}
		if i == 2 {
			f.Folder, f.Duration = below.ID, 5000
		}
		names, titles = append(names, srv.Add(srv.Ada, f).Name), append(titles, n[1])
	}
	get := func(path string) string {
		t.Helper()
		a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token})
		if d := a.Header.Get("Content-Disposition"); !strings.HasPrefix(d, "attachment") || !strings.HasSuffix(d, ".m3u8") {
			t.Errorf("%s: the playlist has the wrong Content-Disposition %s", path, d)
		}
		return string(a.Bytes)
	}
	list := get(fmt.Sprintf("/api/folders/%d/playlist.m3u8?recursive=1", folder.ID))
	entry := regexp.MustCompile(`\A#EXTINF:(-1|\d+),(.*)\nhttp://` + regexp.QuoteMeta(srv.Addr) + `/api/stream/\d+/[!-~]+\?ticket=tpt6\.[\w.-]+\n`)
	var seen []string
	for rest := strings.TrimPrefix(list, "#EXTM3U\n"); rest != ""; {
		m := entry.FindStringSubmatch(rest)
		if m == nil {
			t.Fatalf("invalid playlist entry: %q", rest)
		}
		seen, rest = append(seen, m[1]+" "+m[2]), rest[len(m[0]):]
	}
	if diff := cmp.Diff([]string{"-1 " + titles[0], "-1 " + titles[1], "5000 " + titles[2]}, seen); diff != "" {
		t.Errorf("wrong durations or titles in the playlist (-want +got):\n%s", diff)
	}
	if got := get(fmt.Sprintf("/api/folders/%d/playlist.m3u8", folder.ID)); strings.Count(got, "\n") != 5 {
		t.Errorf("the playlist without subfolders must have two files, but is %q", got)
	}

	// Kodi recognizes a playlist only if the URL ends with .m3u, not with .m3u8.
	entries := regexp.MustCompile(`(?m)^#.*$`)
	if kodi := get(fmt.Sprintf("/api/folders/%d/playlist.m3u?recursive=1", folder.ID)); !slices.Equal(entries.FindAllString(kodi, -1),
		entries.FindAllString(list, -1)) {
		t.Errorf("playlist.m3u differs from playlist.m3u8: %s", kodi)
	}

	file := saveForPlayers(t, []byte(list))
	output := runPlayer(t, "mpv", "--no-config", "--vo=null", "--ao=null", "--quiet", "--term-playing-msg=title: ${media-title}", file)
	var playedTitles []string
	for _, m := range regexp.MustCompile(`(?m)^title: (.*)$`).FindAllStringSubmatch(output, -1) {
		playedTitles = append(playedTitles, m[1])
	}
	if got := takeOpened(); !slices.Equal(playedTitles, titles) || !slices.Equal(got, names) {
		t.Errorf("mpv played the wrong files %q or showed the wrong titles %q:\n%s", got, playedTitles, output)
	}
	output = runPlayer(t, "cvlc", "--no-audio", "--no-video", file, "vlc://quit")
	if got := takeOpened(); !slices.Equal(got, names) {
		t.Errorf("VLC played the wrong files %q:\n%s", got, output)
	}
}

func TestPlaylistOfAFileKeepsThePositionAndTheSubtitles(t *testing.T) {
	srv := newTestServer(t, sameMachine, func(o *apitest.Options) {
		o.Open = func(_ string, _ teleplay.File, r teleplay.Range) api.Stream {
			return instantStream{bytes.NewReader(silentWAV()[r.Start:r.End()])}
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Name: "film.wav", Size: int64(len(silentWAV())), Duration: 1000})
	_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, f.ID, teleplay.ProgressUpdate{Position: 209.7})
	check.OK(t, err)
	get := func(query string) apitest.Call {
		return apitest.GetWith(token, "/api/files/%d/playlist.m3u%s", f.ID, query)
	}
	for query, want := range map[string]string{"": "start-time=209", "?start=0": "", "?start=7&subtitle=0": "start-time=7 sub-track=0"} {
		options := regexp.MustCompile(`(?m)^#EXTVLCOPT:.*$`).FindAllString(string(srv.WantStatus(200, get(query)).Bytes), -1)
		if got := strings.ReplaceAll(strings.Join(options, " "), "#EXTVLCOPT:", ""); got != want {
			t.Errorf("%q gives the options %q, want %q", query, got, want)
		}
	}
	for _, query := range []string{"?start=-1", "?start=1%0A", "?subtitle=100"} {
		srv.WantError(422, "invalid", get(query))
	}

	output := runPlayer(t, "cvlc", "-vv", "--no-audio", "--no-video", saveForPlayers(t, srv.WantStatus(200, get("?subtitle=1")).Bytes), "vlc://quit")
	if !strings.Contains(output, "starting at time: 209s") || strings.Contains(output, "unsafe option") {
		t.Errorf("VLC has not taken the options:\n%s", output)
	}
}

// saveForPlayers returns the path of a playlist that runPlayer's user can read.
func saveForPlayers(t *testing.T, list []byte) string {
	dir := t.TempDir()
	check.OK(t, os.Chmod(filepath.Dir(dir), 0o755))
	file := filepath.Join(dir, "list.m3u8")
	check.OK(t, os.WriteFile(file, list, 0o644))
	return file
}

// The tickets in a playlist expire late enough: after seven hours, the last of three films of three
// hours can still be opened. The ticket of a film of unknown length is valid for a day. The node
// prepares such a film, and so finds out its length.
func TestPlaylistTicketsLastLongEnough(t *testing.T) {
	var prepared []string
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Prepare = func(f teleplay.File, _ float64) { prepared = append(prepared, f.Name) }
	})
	token := srv.Login(srv.Ada).AccessToken
	for i := range 3 {
		srv.Add(srv.Ada, teleplay.File{Name: fmt.Sprintf("%d.mkv", i), Size: 10, Duration: 3 * 3600})
	}
	urls := regexp.MustCompile(`/api/stream/\S+`).FindAllString(
		string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/folders/0/playlist.m3u8", Token: token}).Bytes), -1)
	srv.Clock.Advance(7 * time.Hour)
	for i, status := range []int{401, 200, 200} {
		srv.WantStatus(status, apitest.Call{Method: "GET", Path: urls[i]})
	}
	unknown := srv.Add(srv.Ada, teleplay.File{Name: "unknown length.mkv", Size: 10})
	urls = regexp.MustCompile(`/api/stream/\S+`).FindAllString(string(srv.WantStatus(200,
		apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", unknown.ID), Token: srv.Login(srv.Ada).AccessToken}).Bytes), -1)
	srv.Clock.Advance(23 * time.Hour)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: urls[0]})
	if !slices.Equal(prepared, []string{unknown.Name}) {
		t.Errorf("the node has prepared the files %q, want only the one of unknown length", prepared)
	}
}

func runPlayer(t *testing.T, name string, args ...string) string {
	t.Helper()
	needs.Program(t, name)
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	if os.Getuid() == 0 { // VLC refuses to run as root, so the players run as the user nobody
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	}
	cmd.Env = append(os.Environ(), "HOME="+os.TempDir())
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v (\"make deps\" installs it)\n%s", name, err, out)
	}
	return string(out)
}

// instantStream is the stream of a file that never makes the client wait.
type instantStream struct{ *bytes.Reader }

func (instantStream) Close() error                { return nil }
func (instantStream) Ready(context.Context) error { return nil }

var _ io.WriterTo = instantStream{}

// silentWAV returns a WAV file with 0.1 s of silence.
func silentWAV() []byte {
	const rate, size = 8000, 1600
	b := []byte("RIFF\x00\x00\x00\x00WAVEfmt ")
	b = binary.LittleEndian.AppendUint32(b, 16)
	for _, v := range []uint16{1, 1} { // audio format of the WAV file (1 = PCM) and number of its channels
		b = binary.LittleEndian.AppendUint16(b, v)
	}
	b = binary.LittleEndian.AppendUint32(b, rate)
	b = binary.LittleEndian.AppendUint32(b, rate*2)
	b = binary.LittleEndian.AppendUint16(b, 2)
	b = binary.LittleEndian.AppendUint16(b, 16)
	b = append(b, "data"...)
	b = binary.LittleEndian.AppendUint32(b, size)
	b = append(b, make([]byte, size)...)
	binary.LittleEndian.PutUint32(b[4:], uint32(len(b)-8))
	return b
}
