package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
)

// clusterConfig has the settings of a cluster whose nodes run on this machine, each with its own
// loopback address.
type clusterConfig struct {
	gossipPort    string   // all nodes use this gossip port, and the port after it to read chunks from each other
	statusAddress string   // host and port where the first node responds to GET /status
	cacheSettings []string // settings for the caches of all nodes, each as NAME=VALUE
	extraSettings []string // additional settings of all nodes, each as NAME=VALUE
}

// newClusterConfig returns the configuration of a new cluster, and the settings of the cluster's
// first node, which has the library.
func newClusterConfig(cacheSettings, extraSettings []string) (*clusterConfig, []string, error) {
	gossip, err := freeAddress()
	if err != nil {
		return nil, nil, err
	}
	status, err := freeAddress()
	if err != nil {
		return nil, nil, err
	}
	_, port, _ := net.SplitHostPort(gossip)
	c := &clusterConfig{port, status, cacheSettings, extraSettings}
	return c, append(c.nodeSettings(0), "PRIVATE_BIND="+status), nil
}

// nodeSettings returns the cluster and cache settings of a node, each as NAME=VALUE. Clusters that
// run at the same time have different secrets.
func (c *clusterConfig) nodeSettings(node int) []string {
	host := fmt.Sprintf("127.0.0.%d", 1+node)
	return append([]string{
		"CLUSTER_SECRET=" + strings.Repeat("not a secret ", 3) + c.gossipPort,
		"CLUSTER_BIND=" + net.JoinHostPort(host, c.gossipPort),
		"CLUSTER_ADVERTISE=" + host,
	}, c.cacheSettings...)
}

// withNodes restarts the first node of the cluster, which empties its cache, and starts additional
// nodes. Then it calls measure with all nodes. When measure returns, withNodes ends the additional
// nodes. The parameter others is the number of additional nodes. The parameter owners is how many
// of all nodes store chunks for the cluster.
func (c *clusterConfig) withNodes(ctx context.Context, r *nodeRun, others, owners int, measure func(nodes []*nodeProcess) error) error {
	r.kill()
	if err := r.start(ctx); err != nil {
		return err
	}
	nodes := []*nodeProcess{r.nodeProcess}
	defer func() {
		for _, node := range nodes[1:] {
			if node.process != nil {
				node.kill()
			}
			r.comparedBytes.Add(node.comparedBytes.Load())
			r.wrongBytes.Add(node.wrongBytes.Load())
		}
	}()
	g, starting := errgroup.WithContext(ctx)
	for i := range others {
		node, err := c.newNode(r.nodeProcess, 1+i)
		if err != nil {
			return errors.Join(err, g.Wait())
		}
		if len(nodes) >= owners {
			node.nodeSettings = append(node.nodeSettings, "RING_WEIGHT=0")
		}
		nodes = append(nodes, node)
		g.Go(func() error { return node.start(starting) })
	}
	if err := g.Wait(); err != nil {
		return err
	}
	if err := waitUntil(ctx, "the nodes did not form a cluster in time", func() bool { return c.hasFormed(ctx, len(nodes), owners) }); err != nil {
		return err
	}
	return measure(nodes)
}

// newNode returns an additional node of the cluster, which is not started yet. Its settings name no
// bots and no storage channel: it receives the helper bots and the channel from the leader.
func (c *clusterConfig) newNode(first *nodeProcess, number int) (*nodeProcess, error) {
	node, err := newNodeProcess(first.telegram, first.stderr.other, first.program, fmt.Sprint("node-", number))
	if err != nil {
		return nil, err
	}
	node.accessToken = first.accessToken
	node.nodeSettings = slices.Concat(c.nodeSettings(number), node.nodeSettings, []string{"CLUSTER_SEEDS=127.0.0.1:" + c.gossipPort}, c.extraSettings)
	return node, nil
}

// clusterStatus is the part of the response to GET /status that the benchmark reads.
type clusterStatus struct {
	Cluster struct {
		Here  int  `json:"here"`
		Agree bool `json:"agree"`
	} `json:"cluster"`
	Nodes []struct {
		Share float64 `json:"share"`
		Bots  []struct {
			State string `json:"state"`
		} `json:"bots"`
	} `json:"nodes"`
}

func (c *clusterConfig) status(ctx context.Context) (s clusterStatus, err error) {
	err = callJSON(ctx, http.MethodGet, "http://"+c.statusAddress+"/status", "", nil, &s)
	return s, err
}

// hasFormed reports whether the cluster has the expected number of nodes, its nodes agree on their
// tasks, and the expected number of them (owners) stores chunks for the cluster.
func (c *clusterConfig) hasFormed(ctx context.Context, nodes, owners int) bool {
	s, err := c.status(ctx)
	count := 0
	for _, n := range s.Nodes {
		if n.Share > 0 {
			count++
		}
	}
	return err == nil && s.Cluster.Agree && s.Cluster.Here == nodes && count == owners
}

// botsAreReady reports whether each node has bots, and all of them have logged in.
func (c *clusterConfig) botsAreReady(ctx context.Context) bool {
	s, err := c.status(ctx)
	for _, n := range s.Nodes {
		if len(n.Bots) == 0 {
			return false
		}
		for _, bot := range n.Bots {
			if bot.State != "ready" {
				return false
			}
		}
	}
	return err == nil
}
