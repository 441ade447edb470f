package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/cgroup"
)

// smallMemory is the memory of the small host in bytes. The kernel's file cache must fit into it too.
const smallMemory = 512e6

// onSmallHost is a shell script that runs a command in the cgroup $0, on the last CPU that it may use.
const onSmallHost = `echo $$ >"$0/cgroup.procs" && exec taskset --cpu-list "$(sed -n '/^Cpus_allowed_list/s/.*[^0-9]//p' /proc/self/status)" "$@"`

// smallCommand is the benchmark of a node with one core, 512 MB of memory, default settings and no ffmpeg.
// If the node needs more memory, the kernel kills it, and the benchmark fails. The overloads follow, which need ffmpeg and vips.
type smallCommand struct{ nodeBenchmark }

// smallRun is one run of the benchmark small.
type smallRun struct {
	*nodeRun
	films  []video
	folder int    // has all attached files
	peaks  sample // of the resident memory of each process of the node, in MB
}

func (c *smallCommand) Run(ctx context.Context) error {
	// Many systems have /tmp in memory. The disk cache would then count as the node's memory.
	if err := os.Setenv("TMPDIR", "/var/tmp"); err != nil {
		return err
	}
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		run, err := c.newRun("small", profileBench.description())
		if err != nil {
			return nil, err
		}
		group, err := cgroup.New(smallMemory)
		if err != nil {
			return nil, err
		}
		defer os.Remove(group)
		s, err := c.startSite(ctx, siteOptions{nodes: 1})
		if err != nil {
			return nil, err
		}
		defer s.close()
		r := &smallRun{nodeRun: &nodeRun{s.nodes[0], run}}
		if r.films, err = s.addVideos(ctx, 3600e6, time.Hour, "First.mkv", "Second.mkv", "Third.mkv"); err != nil {
			return nil, err
		}
		r.seed, r.launcher = s.seed, []string{"sh", "-c", onSmallHost, group}
		r.nodeSettings = append(r.nodeSettings, fmt.Sprint("AUTH_USERS=", s.telegram.Users[0].ID)) // only an administrator may start a backup
		if err := r.afterRestart(ctx, r.fillLibrary); err != nil {
			return nil, err
		}
		r.addMeasurement("peak of the resident memory", "while the library is filled", "", "MB", r.peaks[:1])
		if err := r.afterRestart(ctx, r.doAllAtOnce); err != nil {
			return nil, err
		}
		r.addMeasurement("peak of the resident memory", "films, backup and upload", "", "MB", r.peaks[1:])
		r.checkLimit("small_memory", r.peaks.percentile(100))
		r.addWrongBytes(r.comparedBytes.Load(), r.wrongBytes.Load())
		if r.quick {
			return r.report, nil
		}
		r.stop()
		return r.report, errors.Join(os.Remove(group), r.overloadAll(ctx))
	})
}

// afterRestart starts the node again, runs a step, and notes the peak of the node's memory.
func (r *smallRun) afterRestart(ctx context.Context, step func(context.Context) error) error {
	r.stop()
	began := time.Now()
	if err := r.start(ctx); err != nil {
		return err
	}
	r.addMeasurement(fmt.Sprint("start ", len(r.peaks)+1), "until /ready", "", "s", sample{time.Since(began).Seconds()})
	failed := step(ctx)
	_, peak, err := r.residentMemory()
	r.peaks = append(r.peaks, inMB(peak))
	return errors.Join(failed, err)
}

// fillLibrary attaches a channel with 20,000 files. A fifth of them are films, and the others are episodes.
func (r *smallRun) fillLibrary(ctx context.Context) error {
	posts := make([]jsonObject, r.fullOrQuick(20_000, 100))
	for i := range posts {
		name := fmt.Sprintf("Coast %d S01E%02d.mkv", i/25, 1+i%25)
		if i%25 >= 20 {
			name = fmt.Sprintf("Voyage %d (%d).mkv", i, 1970+i%50)
		}
		r.seed++
		posts[i] = r.telegram.videoMessage(name, r.seed, 700e6+int64(i), time.Hour)
	}
	began := time.Now()
	folder, err := r.attachChannel(ctx, posts...)
	r.folder = folder
	r.addMeasurement("attaching a channel", fmt.Sprint(len(posts), " files"), "", "s", sample{time.Since(began).Seconds()})
	return err
}

// doAllAtOnce plays three films, and meanwhile makes a backup, uploads a file and searches. The players have small buffers.
func (r *smallRun) doAllAtOnce(ctx context.Context) error {
	file, err := r.writeLocalFile(int64(r.fullOrQuick(128, 1)) << 20)
	if err != nil {
		return err
	}
	var players []*player
	for i, film := range r.films {
		players = append(players, &player{playerKind: ticketPlayer, node: r.nodeProcess, viewer: i, film: film})
	}
	least := time.Duration(r.fullOrQuick(60, 5)) * time.Second // the node begins to fill ahead, and its cache becomes full
	if err := whilePlaying(ctx, players, func(ctx context.Context) error {
		g, ctx := errgroup.WithContext(ctx)
		g.Go(func() error { return sleep.For(ctx, least) })
		if err := sleep.For(ctx, least*2/3); err == nil {
			g.Go(func() error { return r.makeBackup(ctx) })
			g.Go(func() error { return r.runUpload(ctx, file) })
			g.Go(func() error { return r.call(ctx, http.MethodGet, "/api/works?search=voyage", nil, nil) })
		}
		return g.Wait()
	}); err != nil {
		return err
	}
	stalls := 0
	for _, p := range players {
		if p.position < least*3/4 { // a player counts a stall only when it ends
			return fmt.Errorf("a film has played for only %v in %v", p.position, least)
		}
		stalls += p.stalls
	}
	r.addMeasurement("stalls", "three uncached films of 8 Mbit/s", fmt.Sprintf("with a buffer of %v", ticketPlayer.buffer), "stalls", sample{float64(stalls)})
	r.checkLimit("small_stalls", float64(stalls))
	return nil
}

// makeBackup starts a backup, and waits until the storage channel has it.
func (n *nodeProcess) makeBackup(ctx context.Context) error {
	began := time.Now().Truncate(time.Second)
	if err := n.call(ctx, http.MethodPost, "/api/admin/backup", jsonObject{}, nil); err != nil {
		return err
	}
	return poll(ctx, 500*time.Millisecond, 3*waitTimeout, "the node did not make a backup in time", func() bool {
		var backup struct {
			MadeAt time.Time `json:"made_at"`
		}
		return n.call(ctx, http.MethodGet, "/api/admin/backup", nil, &backup) == nil && !backup.MadeAt.Before(began)
	})
}
