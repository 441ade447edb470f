package apps_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// seekTarget is a second of the film whose bytes neither a player nor the node has read ahead.
const seekTarget = 80

// TestPlayersPlayOnAfterShortTrouble lets mpv, VLC, ffmpeg and the node's converter seek while Telegram is in trouble.
func TestPlayersPlayOnAfterShortTrouble(t *testing.T) {
	t.Parallel()
	needs.Processes(t)
	needs.NoRaceDetector(t)
	dir := t.TempDir()
	check.OK(t, os.Chmod(filepath.Dir(dir), 0o755)) // VLC runs as another user
	mp4, mkv := filepath.Join(dir, "film.mp4"), filepath.Join(dir, "film.mkv")
	runProgram(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=160x90:rate=5:duration=120", "-f", "lavfi", "-i", "sine=duration=120",
		"-c:v", "libx264", "-preset", "ultrafast", "-g", "10", "-b:v", "4M", "-maxrate", "4M", "-bufsize", "4M", "-x264-params", "filler=1",
		"-c:a", "ac3", "-movflags", "+faststart", mp4)
	runProgram(t, "ffmpeg", "-v", "error", "-i", mp4, "-c", "copy", mkv)

	type object = map[string]any
	failure := func(code int, message string) object {
		return object{"error": object{"code": code, "message": message}}
	}
	var all sync.WaitGroup // t.Parallel would let only a few wait at once
	defer all.Wait()
	for name, trouble := range map[string]struct {
		long  bool
		fault object
	}{
		"wait of 2 s":   {false, object{"do": failure(420, "FLOOD_WAIT_2")}},
		"server errors": {false, object{"do": failure(500, "TIMEOUT"), "count": 0, "for": "4s"}},
		"wait of 15 s":  {true, object{"do": failure(420, "FLOOD_WAIT_15")}},
		"slow answers":  {true, object{"do": object{"delay": "8s"}, "count": 0, "for": "10s"}},
	} {
		all.Go(func() {
			t.Run(name, func(t *testing.T) {
				if trouble.long {
					needs.Soak(t)
				}
				f := sendFilms(t, proctest.NewFixtureUnder(t, ":", []string{"FILL=off", "FFMPEG_PATH=", "CONVERT_PICTURES=0"}, "--bots=1"), mp4, mkv)
				trouble.fault["method"] = "upload.getFile"
				seekTogether(t, f, func() {
					check.OK(t, f.Telegram.Control.Do(t.Context(), http.MethodPost, "/faults", trouble.fault, nil))
				})
				var listed struct{ Faults []struct{ Hits int } }
				if f.Telegram.GetJSON(t, "/faults", &listed); len(listed.Faults) != 1 || listed.Faults[0].Hits == 0 {
					t.Errorf("no player has met the trouble: %+v", listed)
				}
			})
		})
	}
}

// seekTogether prepares each player with each film, calls before, and lets all players seek.
func seekTogether(t *testing.T, fix *playerFixture, before func()) {
	var prepared, ended sync.WaitGroup
	defer ended.Wait()
	seek := make(chan struct{})
	defer close(seek)
	for _, f := range fix.films {
		for name, player := range map[string]func(*testing.T, *playerFixture, film, func()){
			"mpv": mpvSeeks, "VLC": vlcSeeks, "ffmpeg": ffmpegSeeks, "converter": converterSeeks,
		} {
			prepared.Add(1)
			ended.Go(func() {
				done := sync.OnceFunc(prepared.Done)
				defer done()
				t.Run(name+filepath.Ext(f.name), func(t *testing.T) { player(t, fix, f, func() { done(); <-seek }) })
			})
		}
	}
	prepared.Wait()
	before()
}

func mpvSeeks(t *testing.T, _ *playerFixture, f film, awaitTrouble func()) {
	m := startMPV(t, f.proxyURL, "--demuxer-max-bytes=1MiB")
	awaitTrouble()
	m.do("seek", seekTarget, "absolute+exact")
	m.await(2)
	position := func() float64 { return m.do("get_property", "time-pos").(float64) }
	if at := position(); at < seekTarget-1 || at > seekTarget+1 {
		t.Fatalf("mpv continues at %v s", at)
	}
	m.do("set_property", "pause", false)
	wait.Until(t, "mpv plays on", func() bool { return position() > seekTarget+0.5 })
}

func vlcSeeks(t *testing.T, _ *playerFixture, f film, awaitTrouble func()) {
	sameAsLocal(t, f, awaitTrouble, func(at string) []byte { return vlcPlays(t, at, seekTarget) })
}

func ffmpegSeeks(t *testing.T, _ *playerFixture, f film, awaitTrouble func()) {
	sameAsLocal(t, f, awaitTrouble, func(at string) []byte {
		return runProgram(t, "ffmpeg", "-nostdin", "-v", "error", "-ss", fmt.Sprint(seekTarget), "-t", "3", "-i", at, "-f", "framemd5", "-")
	})
}

func sameAsLocal(t *testing.T, f film, awaitTrouble func(), play func(at string) []byte) {
	want := play(f.path)
	awaitTrouble()
	if got := play(f.proxyURL); len(want) < 2_000 || !bytes.Equal(got, want) {
		t.Errorf("the player made %d bytes of the node's film and %d bytes of the local file, or wrong bytes", len(got), len(want))
	}
}

// converterSeeks asks only once for the fragment, as the HLS players of other apps may.
func converterSeeks(t *testing.T, fix *playerFixture, f film, awaitTrouble func()) {
	const fragmentSeconds = 4
	base := fix.URL + "/api/files/" + f.id + "/converted/copy-stereo0/"
	get := func(uri string) (int, []byte) {
		req := check.Must(http.NewRequestWithContext(t.Context(), http.MethodGet, base+uri, nil))(t)
		req.Header.Set("Authorization", "Bearer "+fix.Token)
		resp := check.Must(http.DefaultClient.Do(req))(t)
		defer resp.Body.Close()
		return resp.StatusCode, check.Must(io.ReadAll(resp.Body))(t)
	}
	wait.Until(t, "the node converts", func() bool { status, _ := get("init.mp4"); return status == http.StatusOK })
	awaitTrouble()
	if status, body := get(fmt.Sprint(seekTarget/fragmentSeconds, ".m4s")); status != http.StatusOK {
		t.Errorf("the fragment has the status %d: %s", status, body)
	}
}
