// Package ffmpeg finds ffmpeg, ffprobe and vips, and is the only package that starts them.
//
// Anybody may have made a film, so a process gets as little as possible: no shell, none of the node's
// settings, an empty directory, its inputs from a port of its own, only demuxers that open nothing else,
// and limited memory, threads and time. It has a lower priority than the node, and ends with it. Where
// package sandbox works, it cannot read the node's data.
package ffmpeg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// Find returns these errors if the node has no ffmpeg. The node then works without it.
var (
	ErrOff     = errors.New("FFMPEG_PATH is off")
	ErrMissing = errors.New("ffmpeg is not installed")
)

// Off is the value of Options.Path that turns ffmpeg off.
const Off = "off"

// Options configures Find. The zero value works.
type Options struct {
	// Path is the setting FFMPEG_PATH: the program ffmpeg or its directory, which also has ffprobe; or Off.
	// Default: the program in PATH or beside teleplay.
	Path    string
	Log     *slog.Logger // nil = silent
	Dir     string       // where each process gets its empty working directory; default: the directory for temporary files
	Devices string       // the directory with the devices of graphics cards; default: /dev, or System32 with their drivers on Windows
	Private []string     // the absolute paths of the node's data and settings, which no process may read
}

// Programs are an ffmpeg and an ffprobe that work. All methods may be called from any goroutine.
type Programs struct {
	options         Options
	ffmpeg, ffprobe string // absolute paths
	release         int    // 501 = version 5.1; a build from git counts as the newest version
	encoders        []string
	startCPU        time.Duration // the processor time that ffmpeg needs to load its libraries
	maxWait         time.Duration
	abilities       atomic.Pointer[Abilities]
	confinement     atomic.Pointer[confinement]
}

// Find finds the programs and asks ffmpeg what it contains. It does not try encoders: see Programs.Trial.
// An error says what the operator can do.
func Find(ctx context.Context, o Options) (*Programs, error) {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	o.Devices = cmp.Or(o.Devices, devicesDir())
	p := &Programs{options: o, maxWait: maxWait}
	if err := p.locate(); err != nil {
		return nil, err
	}
	var lists [3]string
	confined, err := newConfinement(o, p.ffmpeg, p.ffprobe).fit(func(c confinement) (err error) {
		for i, option := range []string{"-version", "-encoders", "-filters"} {
			if lists[i], p.startCPU, err = p.output(ctx, c, "-hide_banner", option); err != nil {
				break
			}
		}
		return err
	})
	if err != nil && confined.none == nil {
		return nil, fmt.Errorf("%s does not run in the sandbox, where it can write no file: install ffmpeg again, or correct FFMPEG_PATH: %w", p.ffmpeg, err)
	} else if err != nil {
		return nil, fmt.Errorf("%s does not run: install ffmpeg again, or correct FFMPEG_PATH: %w", p.ffmpeg, err)
	}
	p.confinement.Store(&confined)
	version, release := parseVersion(lists[0])
	switch {
	case version == "":
		return nil, fmt.Errorf("%s is another program than ffmpeg: correct FFMPEG_PATH", p.ffmpeg)
	case release < oldestRelease:
		return nil, fmt.Errorf("ffmpeg %s is too old: install version 4.4 or newer", version)
	}
	p.release, p.encoders = release, listedNames(lists[1])
	filters := listedNames(lists[2])
	a := Abilities{Version: version, Threads: threads(), ToneMap: slices.Contains(filters, "zscale") && slices.Contains(filters, "tonemap")}
	a.MP3 = slices.Contains(p.encoders, "libmp3lame")
	if slices.Contains(p.encoders, software) {
		a.Encoder = software
	}
	p.abilities.Store(&a)
	return p, nil
}

// Path returns the path of the program ffmpeg.
func (p *Programs) Path() string { return p.ffmpeg }

// Abilities returns what ffmpeg can do on this machine. Encoder and Speed may change once, when the trial ends.
func (p *Programs) Abilities() Abilities { return *p.abilities.Load() }

func (p *Programs) locate() (err error) {
	path := p.options.Path
	switch path {
	case Off:
		return ErrOff
	case "":
		if p.ffmpeg, err = absolute("ffmpeg"); err != nil {
			return ErrMissing
		}
	default:
		if p.ffmpeg, err = absolute(path); err != nil {
			p.ffmpeg, err = absolute(filepath.Join(path, "ffmpeg"))
		}
		if err != nil {
			return errors.New("FFMPEG_PATH names no program that this user may run: write the path of ffmpeg, or remove the setting")
		}
	}
	dir, name := filepath.Split(p.ffmpeg)
	for _, probe := range []string{dir + strings.Replace(name, "ffmpeg", "ffprobe", 1), dir + "ffprobe", "ffprobe"} { // ffmpeg7 has ffprobe7
		if p.ffprobe, err = absolute(probe); err == nil && p.ffprobe != p.ffmpeg {
			return nil
		}
	}
	return fmt.Errorf("ffprobe is missing: put it beside %s", p.ffmpeg)
}

// absolute returns a path of the program that also works in another working directory. It looks for a bare name in PATH and
// beside teleplay. On Windows the latter comes first, because all users can write to many folders in PATH.
func absolute(program string) (path string, err error) {
	places := []string{program}
	if self, err := os.Executable(); err == nil && program == filepath.Base(program) {
		places = append(places, filepath.Join(filepath.Dir(self), program))
	}
	if runtime.GOOS == "windows" {
		slices.Reverse(places)
	}
	for _, place := range places {
		if path, err = exec.LookPath(place); err == nil {
			return filepath.Abs(path)
		}
	}
	return "", err
}

// output runs ffmpeg without a film and returns what it prints and how much time of the processors it has used.
func (p *Programs) output(ctx context.Context, c confinement, args ...string) (out string, cpu time.Duration, err error) {
	process, err := launch{program: p.ffmpeg, args: args, parent: p.options.Dir, maxWait: p.maxWait, confined: c}.start(ctx)
	if err != nil {
		return "", 0, err
	}
	b, err := io.ReadAll(io.LimitReader(process, 1<<20))
	process.Close()
	return string(b), process.cpu, err
}

const (
	oldestRelease = 404
	gitRelease    = 9999
)

var versionLine = regexp.MustCompile(`^ffmpeg version (n?(\d{1,2})\.(\d{1,2})[!-~]{0,60}|[!-~]{1,60})`)

// parseVersion reads the output of ffmpeg -version. version is empty if another program has printed it.
func parseVersion(text string) (version string, release int) {
	m := versionLine.FindStringSubmatch(text)
	if m == nil {
		return "", 0
	}
	if m[2] == "" {
		return m[1], gitRelease
	}
	major, _ := strconv.Atoi(m[2])
	minor, _ := strconv.Atoi(m[3])
	return m[1], 100*major + minor
}

// listedNames returns the names in a list of encoders or filters, whose lines are "FLAGS NAME DESCRIPTION".
func listedNames(list string) (names []string) {
	for line := range strings.Lines(list) {
		if words := strings.Fields(line); len(words) > 2 {
			names = append(names, words[1])
		}
	}
	return names
}
