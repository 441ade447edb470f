package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
)

// unreadSize is the size in bytes of the films that are read only once from each source.
const unreadSize = 200_000_000

// withReleaseAndCurrent calls use with a node of the last release and one of the measured program. settings returns the
// additional settings of the node with that index.
func (r *serveRun) withReleaseAndCurrent(ctx context.Context, settings func(int) []string, use func([2]*nodeRun) error) error {
	release := programFlag{r.flags.Release}
	if release.Program == "" {
		self, err := os.Executable()
		if err != nil {
			return err
		}
		release.Program = filepath.Join(filepath.Dir(self), "teleplay-released")
	}
	if _, err := os.Stat(release.Program); err != nil {
		return fmt.Errorf(`%w: run "make bin/teleplay-released", or choose a binary with --release`, err)
	}
	return r.withNode(ctx, release, settings(0), func(released *nodeRun) error {
		return r.withNode(ctx, r.flags.programFlag, settings(1), func(current *nodeRun) error {
			return use([2]*nodeRun{released, current})
		})
	})
}

// compareWithRelease reports the costs of the last release and of the measured program, and returns their ratio.
func (r *serveRun) compareWithRelease(conditions string, costs [2]sample) float64 {
	ratio := ratios(costs[1], costs[0])
	r.addMeasurement("last release", conditions, "", "CPU ms/GB", scaled(costs[0], 1000))
	r.addMeasurement("TelePlay", conditions, "", "CPU ms/GB", scaled(costs[1], 1000))
	r.addMeasurement("TelePlay: CPU time", conditions, "relative to the last release", "×", ratio)
	return ratio.median()
}

// costOfFile lets one viewer read a whole file from a node and compare every byte. It returns the cost for the processes.
func (r *serveRun) costOfFile(ctx context.Context, node *nodeProcess, f *libraryFile, processes ...*process) (float64, error) {
	return r.costOf(ctx, func() (int64, error) { return f.size, node.target(f).compareFile(ctx) }, processes...)
}

// firstReads measures a film that comes from Telegram, and the same film from the disk after a restart.
func (r *serveRun) firstReads(ctx context.Context) error {
	room := fmt.Sprint("CACHE_DISK_SIZE=", 2*unreadSize)
	return r.withReleaseAndCurrent(ctx, func(int) []string { return []string{room} }, func(nodes [2]*nodeRun) error {
		var uncached, fromDisk [2]sample
		for round := range 1 + r.pairs() {
			for i, node := range nodes {
				first, second, err := r.readTwice(ctx, node)
				if err != nil {
					return err
				}
				if round > 0 { // in the first round the bots also make their auth keys
					uncached[i], fromDisk[i] = append(uncached[i], first), append(fromDisk[i], second)
				}
			}
		}
		r.checkLimit("serve_uncached", r.compareWithRelease("from Telegram", uncached))
		r.checkLimit("serve_first_from_disk", r.compareWithRelease("first read from disk", fromDisk))
		return nil
	})
}

func (r *serveRun) readTwice(ctx context.Context, node *nodeRun) (uncached, fromDisk float64, err error) {
	f, err := node.uploadNewFile(ctx, unreadSize)
	if err != nil {
		return 0, 0, err
	}
	if uncached, err = r.costOfFile(ctx, node.nodeProcess, f, node.process); err != nil {
		return 0, 0, err
	}
	node.stop()
	if err := dropFileCache(filepath.Join(node.dataDir, "cache")); err != nil {
		return 0, 0, err
	}
	if err := node.start(ctx); err != nil {
		return 0, 0, err
	}
	fetched, err := node.fetchedDuring(ctx, func() (err error) {
		fromDisk, err = r.costOfFile(ctx, node.nodeProcess, f, node.process)
		return err
	})
	if err == nil && fetched > 0 { // both costs would be wrong
		err = fmt.Errorf("%s has not stored %d bytes of the film: the disk is too slow for this benchmark", node.program, fetched)
	}
	return uncached, fromDisk, err
}

// fromPeer measures a film that a node reads from the memory of another node. The cost is that of both.
func (r *serveRun) fromPeer(ctx context.Context) error {
	var clusters [2]*clusterConfig
	var settings [2][]string
	for i := range clusters {
		var err error
		if clusters[i], settings[i], err = newClusterConfig([]string{"CACHE_DISK_SIZE=0", "GOMAXPROCS=1"}, r.flags.Set); err != nil {
			return err
		}
	}
	return r.withReleaseAndCurrent(ctx, func(i int) []string { return settings[i] }, func(owners [2]*nodeRun) error {
		return clusters[0].withNodes(ctx, owners[0], 1, 1, func(released []*nodeProcess) error {
			return clusters[1].withNodes(ctx, owners[1], 1, 1, func(current []*nodeProcess) error {
				bothReady := func() bool { return clusters[0].botsAreReady(ctx) && clusters[1].botsAreReady(ctx) }
				if err := waitUntil(ctx, "the bots of the nodes did not log in in time", bothReady); err != nil {
					return err
				}
				var costs [2]sample
				for range r.pairs() {
					for i, other := range []*nodeProcess{released[1], current[1]} {
						cost, err := r.readFromPeer(ctx, owners[i], other)
						if err != nil {
							return err
						}
						costs[i] = append(costs[i], cost)
					}
				}
				r.compareWithRelease("from another node, both nodes", costs)
				return nil
			})
		})
	})
}

func (r *serveRun) readFromPeer(ctx context.Context, owner *nodeRun, other *nodeProcess) (float64, error) {
	f, err := owner.uploadNewFile(ctx, filmSize)
	if err != nil {
		return 0, err
	}
	if err := owner.target(f).compareFile(ctx); err != nil {
		return 0, err
	}
	return r.costOfFile(ctx, other, f, owner.process, other.process)
}
