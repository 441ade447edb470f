package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// clusterCommand is the benchmark of several nodes that share their caches.
type clusterCommand struct{ nodeBenchmark }

func (c *clusterCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		config, settings, err := newClusterConfig([]string{"CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=0"}, c.Set)
		if err != nil {
			return nil, err
		}
		return c.measure(ctx, "cluster", profileNone, 2, settings, config.sharedFilm, config.seeksOnSecondNode, config.combinedCache)
	})
}

// sharedFilm measures how many bytes a cluster of 3 nodes fetches from Telegram when 1, 3 or 30
// viewers read the same uncached film at the same time. The viewers are spread over the nodes.
//
// With 30 viewers the CPUs are overloaded, and the nodes sometimes fetch a chunk twice on purpose. If its owner does not answer
// for 150 ms, its successor downloads it too (node/peer/late_response.go). And if the viewers drift far apart, the small cache
// of this benchmark has dropped it before the last one comes. So the median film and the worst film have their own limits.
func (c *clusterConfig) sharedFilm(r *nodeRun, ctx context.Context) error {
	const size = 50_000_000
	// Without simulated delays, Telegram would be faster than the other nodes, and a node would ask
	// Telegram first. The simulated delays must begin before the nodes start. If a node first
	// measured a network without delays, it would take the delays for a connection problem, and
	// request parts of chunks twice.
	if err := r.telegram.setNetwork(ctx, profileBench); err != nil {
		return err
	}
	return c.withNodes(ctx, r, 2, 3, func(nodes []*nodeProcess) error {
		usual, most := 0.0, 0.0
		for _, viewers := range []int{1, 3, r.fullOrQuick(30, 4)} {
			var fetched sample
			for range r.fullOrQuick(3, 1) {
				// The upload of the film is measured, too: nodes fetch the start of a new film from
				// Telegram before anybody reads it.
				n, err := r.fetchedDuring(ctx, func() error {
					f, err := r.uploadNewFile(ctx, size)
					if err != nil {
						return err
					}
					return readTogether(ctx, nodes, f, viewers, 0, size)
				})
				if err != nil {
					return err
				}
				fetched = append(fetched, float64(n)/size)
			}
			usual, most = max(usual, fetched.median()), max(most, fetched.percentile(100))
			r.addMeasurement("fetched for a film", fmt.Sprintf("3 nodes, uncached, viewers: %d", viewers),
				"all viewers start at once, and each reads all 50 MB; the fake Telegram counts the bytes that the nodes fetch, and simulates the network "+
					profileBench.description(),
				"× the film", fetched)
		}
		r.checkLimit("cluster_one_film", usual)
		r.checkLimit("cluster_one_film_worst", most)
		return r.telegram.setNetwork(ctx, profileNone)
	})
}

// seeksOnSecondNode compares seeks on the node that has a film in its cache with seeks on a node
// that must read the film from the first one. The baseline for the second node is a TLS relay to a
// plain server, which is the least that two processes need for this.
func (c *clusterConfig) seeksOnSecondNode(r *nodeRun, ctx context.Context) error {
	// The first node must have the whole film in memory. Otherwise some seeks would wait for Telegram.
	defer func(settings []string) { r.nodeSettings = settings }(r.nodeSettings)
	r.nodeSettings = slices.Concat(r.nodeSettings, []string{"CACHE_MEMORY=1GiB"}, c.extraSettings)
	return c.withNodes(ctx, r, 1, 1, func(nodes []*nodeProcess) error {
		// A new node makes an auth key for each of its bots. That keeps a core busy for seconds, and
		// happens only once in the life of a node.
		if err := waitUntil(ctx, "the bots of the nodes did not log in in time", func() bool { return c.botsAreReady(ctx) }); err != nil {
			return err
		}
		f, err := r.uploadNewFile(ctx, largeFileSize)
		if err != nil {
			return err
		}
		if f, err = r.withTicket(ctx, f); err != nil {
			return err
		}
		chunks := r.fullOrQuick(512, 2)
		cached := int64(1+chunks) * teleplay.ChunkSize
		if _, err := r.readRange(ctx, 1, f, 0, cached, cached); err != nil {
			return err
		}
		plain, err := startPlainServer(r.stderr.other, bytesPerSeek, "--tls")
		if err != nil {
			return err
		}
		defer plain.stop()
		relay, err := startPlainServer(r.stderr.other, 0, "--relay="+plain.Address)
		if err != nil {
			return err
		}
		defer relay.stop()
		var first [3]sample
		fetched, err := r.fetchedDuring(ctx, func() (err error) {
			first, err = seekInTurn(ctx, nodes, relay, f, chunks, rand.New(rand.NewPCG(uint64(r.seed), 0)))
			return err
		})
		if err != nil {
			return err
		}
		if fetched > 0 {
			return fmt.Errorf("the nodes fetched %d bytes from Telegram during seeks in a cached film", fetched)
		}
		const notes = "time from the request to the first byte, over an open connection; " +
			"one seek to a random offset in each chunk, on both nodes and the relay in turn"
		r.addMeasurement("first byte of a seek", "on the node that has the film", notes, "ms", first[0])
		r.addMeasurement("first byte of a seek", "on another node", notes, "ms", first[1])
		r.addMeasurement("first byte of a seek", "TLS relay to a plain server", notes, "ms", first[2])
		r.checkLimit("cluster_second_node", first[1].median()/first[2].median())
		return nil
	})
}

// seekInTurn seeks into the chunks 1 to chunks of a file, once on each of two nodes, and asks the
// relay as often. It returns the times to the first byte for these three, in milliseconds.
func seekInTurn(ctx context.Context, nodes []*nodeProcess, relay plainServer, f *libraryFile, chunks int, random *rand.Rand) (first [3]sample, err error) {
	relayConn, err := net.DialTimeout("tcp", relay.Address, waitTimeout)
	if err != nil {
		return first, err
	}
	defer relayConn.Close()
	if _, err := timePlainResponse(relayConn, bytesPerSeek); err != nil { // waits for the TLS handshake
		return first, err
	}
	var conns [2]*viewerConn
	for i, node := range nodes {
		if conns[i], err = node.openViewer(ctx, 0, f, 0, 1); err != nil {
			return first, err
		}
		defer conns[i].Close()
		if err := conns[i].readAndCompare(1); err != nil {
			return first, err
		}
	}
	for _, chunk := range random.Perm(chunks) {
		offset := int64(1+chunk)*teleplay.ChunkSize + random.Int64N(teleplay.ChunkSize-bytesPerSeek)
		for _, node := range random.Perm(len(first)) {
			// Wait 5 to 10 ms, so that all processes can finish their work for the previous read.
			if err := sleep.For(ctx, 5*time.Millisecond+rand.N(5*time.Millisecond)); err != nil {
				return first, err
			}
			if node == len(conns) {
				took, err := timePlainResponse(relayConn, bytesPerSeek)
				if err != nil {
					return first, err
				}
				first[node] = append(first[node], ms(took))
				continue
			}
			if err := conns[node].seek(offset, offset+bytesPerSeek); err != nil {
				return first, err
			}
			first[node] = append(first[node], ms(conns[node].firstByteAfter))
			if err := conns[node].readAndCompare(bytesPerSeek); err != nil {
				return first, err
			}
		}
	}
	return first, nil
}

// combinedCache measures what share of the bytes of the same plays of films comes from the nodes'
// caches: first with one node, then with 3 nodes.
func (c *clusterConfig) combinedCache(r *nodeRun, ctx context.Context) error {
	const size = 8 * teleplay.ChunkSize
	films := make([]*libraryFile, 24)
	for i := range films {
		var err error
		if films[i], err = r.uploadNewFile(ctx, size); err != nil {
			return err
		}
	}
	var found sample
	for _, count := range []int{1, 3} {
		err := c.withNodes(ctx, r, count-1, count, func(nodes []*nodeProcess) error {
			random := rand.New(rand.NewPCG(uint64(r.seed), 0))
			popular := rand.NewZipf(random, 1.1, 4, uint64(len(films)-1))
			plays := r.fullOrQuick(240, 6)
			n, err := r.fetchedDuring(ctx, func() error {
				for i := range plays {
					if _, err := nodes[i%len(nodes)].readRange(ctx, i, films[popular.Uint64()], 0, size, size); err != nil {
						return err
					}
				}
				return nil
			})
			if err != nil {
				return err
			}
			found = append(found, 100*(1-float64(n)/float64(plays*size)))
			r.addMeasurement("found in the caches", fmt.Sprintf("nodes: %d", count),
				fmt.Sprintf(
					"share of the viewed bytes that the nodes did not fetch from the fake Telegram; %d views of %d films of 8 MiB, some more popular than others; each node has a cache of 64 MiB, empty at first",
					plays, len(films)),
				"%", found[len(found)-1:])
			return nil
		})
		if err != nil {
			return err
		}
	}
	r.checkLimit("cluster_found", found[1]-found[0])
	return nil
}
