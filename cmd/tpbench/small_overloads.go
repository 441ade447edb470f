package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/cgroup"
)

// makeLargeFiles is a shell script that writes two films in 4K with HDR, and three photos of 48 megapixels.
const makeLargeFiles = `for n in 1 2; do ffmpeg -v error -f lavfi -i testsrc2=s=3840x2160:r=24:d=$n -pix_fmt yuv420p10le -c:v libx265 -preset ultrafast \
	-color_primaries bt2020 -color_trc smpte2084 -colorspace bt2020nc large$n.mkv; done
for n in 3 4 5; do ffmpeg -v error -f lavfi -i testsrc2=s=8000x6000 -frames:v 1 $n.jpg; vips copy $n.jpg "large$n.heic[Q=${n}0,effort=0]"; done`

// overloadAll runs the overloads with 512 MB and with 1 GB. The node's former cgroup must have been removed.
func (r *smallRun) overloadAll(ctx context.Context) error {
	script := exec.CommandContext(ctx, "sh", "-ec", makeLargeFiles)
	script.Dir = r.telegram.tempDir
	if out, err := script.CombinedOutput(); err != nil {
		return fmt.Errorf("make the large files: %w: %s", err, out)
	}
	r.launcher, r.nodeSettings = nil, append(r.nodeSettings, "FFMPEG_PATH=", "PATH="+os.Getenv("PATH"))
	if err := r.start(ctx); err != nil {
		return err
	}
	var files []string
	for _, name := range strings.Fields("large1.mkv large2.mkv large3.heic large4.heic large5.heic") {
		var list struct{ Files []struct{ ID int } }
		if err := r.runUpload(ctx, filepath.Join(script.Dir, name)); err != nil {
			return err
		}
		if err := r.call(ctx, http.MethodGet, "/api/files?search="+name, nil, &list); err != nil || len(list.Files) != 1 {
			return fmt.Errorf("%d files have the name %s (error %v)", len(list.Files), name, err)
		}
		files = append(files, fmt.Sprint("/api/files/", list.Files[0].ID))
	}
	r.stop()
	photos := burst{"three photos of 48 megapixels", files[2:], "/picture", 3}
	films := func(height, least int) burst {
		return burst{fmt.Sprintf("two films from 4K to %dp", height), files[:2], fmt.Sprintf("/converted/%d/0.m4s", height), least}
	}
	if err := r.overload(ctx, smallMemory, photos, films(1080, 0), films(480, 1)); err != nil { // for 1080p, ffmpeg alone needs more
		return err
	}
	return r.overload(ctx, 2*smallMemory, photos, films(1080, 1))
}

// burst has requests that are sent at once.
type burst struct {
	name   string
	files  []string // the beginnings of the paths
	ending string
	least  int // so many must succeed; the others may be refused
}

// send returns how many requests have succeeded.
func (r *smallRun) send(ctx context.Context, b burst) (int, error) {
	var g errgroup.Group
	var answered atomic.Int32
	for _, file := range b.files {
		g.Go(func() error {
			err := r.call(ctx, http.MethodGet, file+b.ending, nil, nil)
			if err == nil {
				answered.Add(1)
			}
			return err
		})
	}
	err := g.Wait()
	if int(answered.Load()) < b.least {
		return 0, fmt.Errorf("%s: %w", b.name, err)
	}
	return int(answered.Load()), nil
}

// overload plays a film beside sixty unread folders, and then beside each burst. Each begins with a full cache.
func (r *smallRun) overload(ctx context.Context, memory int64, bursts ...burst) error {
	group, err := cgroup.New(memory)
	if err != nil {
		return err
	}
	defer os.Remove(group)
	r.launcher = []string{"sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, group}
	if err := r.start(ctx); err != nil {
		return err
	}
	defer r.stop()
	size := fmt.Sprint(memory/1e6, " MB")
	fillCache := func() error {
		_, err := r.readRange(ctx, 1, r.films[1].libraryFile, 0, memory/2-1, memory/2)
		return err
	}
	if err := fillCache(); err != nil {
		return err
	}
	p := &player{playerKind: ticketPlayer, node: r.nodeProcess, film: r.films[0]}
	began := time.Now()
	err = whilePlaying(ctx, []*player{p}, func(ctx context.Context) error {
		for range 60 {
			c, err := net.Dial("tcp", r.address)
			if err != nil {
				return err
			}
			defer c.Close()
			fmt.Fprintf(c, "GET /api/folders/%d HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n", r.folder, r.address, r.accessToken)
		}
		if err := sleep.For(ctx, 15*time.Second); err != nil {
			return err
		}
		for _, b := range bursts {
			if err := fillCache(); err != nil {
				return err
			}
			answered, err := r.send(ctx, b)
			if err != nil {
				return err
			}
			r.addMeasurement("converted", b.name, size, "files", sample{float64(answered)})
		}
		return nil
	})
	version1, _ := os.ReadFile(filepath.Join(group, "memory.oom_control"))
	version2, _ := os.ReadFile(filepath.Join(group, "memory.events"))
	if !regexp.MustCompile(`(?m)^oom_kill 0$`).Match(append(version1, version2...)) {
		return fmt.Errorf("with %s, the kernel has killed a process, or does not count that", size)
	}
	if p.position < time.Since(began)*3/4 { // a player counts a stall only when it ends
		p.stalls++
	}
	r.addMeasurement("stalls", "a film beside the overloads", size, "stalls", sample{float64(p.stalls)})
	r.checkLimit("small_stalls", float64(p.stalls))
	return err
}
