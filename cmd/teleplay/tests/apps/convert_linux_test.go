package apps_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// runsOf returns the ids of the processes in which a node makes fragments.
func runsOf(node *proctest.Process) (pids []string) {
	entries, _ := os.ReadDir("/proc")
	for _, e := range entries {
		status, _ := os.ReadFile(filepath.Join("/proc", e.Name(), "status"))
		if bytes.Contains(status, fmt.Appendf(nil, "\nPPid:\t%d\n", node.Cmd.Process.Pid)) && makesFragments(e.Name()) {
			pids = append(pids, e.Name())
		}
	}
	return pids
}

// makesFragments is false for the trial of the encoders, and for a process that has ended.
func makesFragments(pid string) bool {
	args, _ := os.ReadFile(filepath.Join("/proc", pid, "cmdline"))
	return bytes.Contains(args, []byte("frag_keyframe"))
}

// hlsPlayer plays a converted film through the leader.
type hlsPlayer struct {
	*proctest.Fixture
	base string // the URL of the version
}

func (p hlsPlayer) request(ctx context.Context, method, uri string) (*http.Response, []byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, p.base+uri, nil)
	if err != nil {
		return nil, nil, err
	}
	req.Header.Set("Authorization", "Bearer "+p.Token)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, nil, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	return resp, b, err
}

// load asks again after the errors after which players do, because a node on a busy machine may seem frozen, and
// may still count abandoned requests as open streams.
func (p hlsPlayer) load(uri string) (body []byte, node string) {
	p.T.Helper()
	wait.Until(p.T, uri+" arrives", func() bool {
		resp, b, err := p.request(p.T.Context(), http.MethodGet, uri)
		if err != nil || resp.StatusCode > 500 || resp.StatusCode == http.StatusTooManyRequests {
			p.T.Logf("%s: %v %.200s", uri, err, b)
			return false
		}
		if body, node = b, resp.Header.Get("Converted-By"); resp.StatusCode != http.StatusOK {
			p.T.Fatalf("%s: status %d: %s", uri, resp.StatusCode, b)
		}
		return true
	})
	return body, node
}

// A leader without ffmpeg serves a film that two followers can convert.
func TestConvertingNodeIsKilledAndSeeksLeaveOneProcess(t *testing.T) {
	t.Parallel()
	needs.Program(t, "ffmpeg")
	const rate, fragmentSeconds = 5, 4
	clip := clips.Clip{
		File: "Film.mkv", Size: "160x90", Rate: strconv.Itoa(rate), Seconds: 400, Args: "-c:v libx264 -preset ultrafast -g 10 -c:a ac3 -b:a 32k",
	}.Make(t)
	s := proctest.NewHomeSite(t, ":", 0)
	s.Settings = append(s.Settings, "FFMPEG_PATH=")
	converters := []*proctest.HomeNode{s.Join(":"), s.Join(":")}
	id, err := s.SendFile(t.Context(),
		map[string]any{"media": map[string]any{"kind": "video", "file_name": "Film.mkv", "source": map[string]any{"path": clip}}})
	if err != nil {
		t.Fatal(err)
	}
	p := hlsPlayer{s.Fixture, s.URL + "/api/files/" + id + "/converted/copy-stereo0/"}
	playlist, _ := p.load("index.m3u8?viewer=tv")
	uris := slices.DeleteFunc(strings.Fields(string(playlist)), func(line string) bool { return line[0] == '#' })
	if len(uris) != 400/fragmentSeconds {
		t.Fatalf("the playlist is\n%s", playlist)
	}
	film, _ := p.load("init.mp4?viewer=tv")
	played := 0
	play := func() (node string) {
		fragment, node := p.load(uris[played])
		film, played = append(film, fragment...), played+1
		return node
	}

	var killed int
	var orphans []string
	for len(orphans) == 0 || played < 2 {
		node := play()
		killed = slices.IndexFunc(converters, func(n *proctest.HomeNode) bool { return n.Name == node })
		orphans = runsOf(converters[killed].Process)
	}
	converters[killed].Kill()
	wait.Until(t, "ffmpeg has ended with its node", func() bool { return !slices.ContainsFunc(orphans, makesFragments) })
	other := converters[1-killed]
	for range 3 {
		if node := play(); node != other.Name {
			t.Fatalf("fragment %d is from %s", played-1, node)
		}
	}
	ffprobe := exec.Command("ffprobe", "-v", "error", "-select_streams", "v", "-count_frames", "-show_entries", "stream=nb_read_frames", "-of", "csv=p=0", "-")
	ffprobe.Stdin = bytes.NewReader(film)
	if out, err := ffprobe.CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != strconv.Itoa(played*fragmentSeconds*rate) {
		t.Errorf("ffprobe counts the frames of %d fragments: %s %v", played, out, err)
	}

	for i := range 50 {
		ctx, giveUp := context.WithTimeout(t.Context(), time.Duration(1+i%10*3)*time.Millisecond)
		_, _, _ = p.request(ctx, http.MethodGet, uris[10+i*17%50])
		giveUp()
	}
	wait.Until(t, "one process is left", func() bool {
		p.load(uris[70])
		p.load(uris[71])
		return len(runsOf(other.Process)) == 1
	})

	wait.Until(t, "the leader's status shows the job", func() bool {
		p.load(uris[71])
		type node struct{ Converter *convert.Status }
		var status struct{ Nodes []node }
		err := s.API(t.Context(), http.MethodGet, "/api/admin/status", nil, &status)
		return err == nil && status.Nodes[0].Converter == nil && slices.ContainsFunc(status.Nodes, func(n node) bool {
			return n.Converter != nil && len(n.Converter.Jobs) == 1 && n.Converter.Jobs[0].Version == "copy-stereo0"
		})
	})

	fragments := filepath.Join(other.Data, "converted", "*.m4s")
	wait.Until(t, "there are files like "+fragments, func() bool {
		p.load(uris[71])
		files, _ := filepath.Glob(fragments)
		return len(files) > 0
	})
	stop := hlsPlayer{s.Fixture, s.URL + "/api/files/" + id + "/converted/"}
	wait.Until(t, "the viewer has left no process and no fragment", func() bool { // in less time than a job waits for a silent viewer
		_, _, _ = stop.request(t.Context(), http.MethodPost, "stop?viewer=tv")
		files, _ := filepath.Glob(fragments)
		return len(runsOf(other.Process)) == 0 && len(files) == 0
	})
}

// Only the follower has ffmpeg, and only the leader has a bot.
func TestAttachedFilmIsConverted(t *testing.T) {
	t.Parallel()
	needs.Program(t, "ffmpeg")
	clip := clips.Clip{File: "Film.mkv", Size: "160x90", Rate: "5", Seconds: 8, Args: "-c:v libx264 -preset ultrafast -g 10 -c:a ac3 -b:a 32k"}.Make(t)
	s := proctest.NewHomeSite(t, ":", 0)
	s.Settings = append(s.Settings, "FFMPEG_PATH=")
	converter, channel := s.Join(":"), proctest.NewScannedChannel(s.Fixture, "Films")
	channel.Post(false, map[string]any{"media": map[string]any{"kind": "video", "file_name": "Film.mkv", "source": map[string]any{"path": clip}}})
	channel.Attach()
	channel.WaitFor("ready", 1)
	p := hlsPlayer{s.Fixture, s.URL + "/api/files/" + channel.FileIDs()[0] + "/converted/copy-stereo0/"}
	playlist, _ := p.load("index.m3u8?viewer=tv")
	uris := slices.DeleteFunc(strings.Fields(string(playlist)), func(line string) bool { return line[0] == '#' })
	if len(uris) != 2 {
		t.Fatalf("the playlist is\n%s", playlist)
	}
	if fragment, node := p.load(uris[1]); node != converter.Name || !bytes.Contains(fragment, []byte("moof")) {
		t.Errorf("the node %q has made the fragment %.40q", node, fragment)
	}
}
