package main

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/internal/testkit/rival"
)

// policyCommand is the benchmark of the cache's eviction policy. It simulates viewers who read
// films through a cache that uses TelePlay's own policy, S3-FIFO or LRU. It only counts the chunks
// that a node would fetch, and transfers nothing.
type policyCommand struct {
	outputFlags
	Seed  uint64 `default:"1" help:"Seed of the first simulation, which determines what the simulated viewers read. Each further simulation uses the next number."`
	Quick bool   `help:"Short simulations and no limit checks: only shows that the benchmark works."`
}

// simulations is how many simulations, with different seeds, are run for each eviction policy and
// cache size. The limits must hold in each simulation.
const simulations = 3

// hasLimits reports whether this run of the benchmark policy compares its figures with their
// limits. Runs with the flag --quick do not.
func (c *policyCommand) hasLimits() bool { return !c.Quick }

// policies has the eviction policies to simulate: first TelePlay's own, then those that it is
// compared with.
var policies = []struct {
	name  string
	open  rival.Open
	limit string // name of the limit for TelePlay's number of fetches, divided by that of this policy
}{
	{"TelePlay", rival.OpenDefault, ""},
	{"S3-FIFO", rival.OpenS3FIFO, "policy_of_s3fifo"},
	{"LRU", rival.OpenLRU, "policy_of_lru"},
}

func (c *policyCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *policyCommand) measure(ctx context.Context) (*report, error) {
	r := newReport("policy", profileNone.description())
	worst, refetched := map[string]float64{}, 0
	for _, chunks := range []int{8192, 2048} {
		var teleplayResults []simulationResults
		for i, policy := range policies {
			results, err := c.simulate(ctx, chunks, policy.open)
			if err != nil {
				return nil, err
			}
			addPolicyMeasurements(r, fmt.Sprintf("%d chunks, %s", chunks, policy.name), results)
			if i == 0 {
				teleplayResults = results
			}
			for seed, result := range teleplayResults {
				if i == 0 {
					refetched += result.withReadAhead.Refetched
					continue
				}
				worst[policy.limit] = max(worst[policy.limit], float64(result.withReadAhead.Fetches)/float64(results[seed].withReadAhead.Fetches))
			}
		}
	}
	if c.hasLimits() {
		for _, policy := range policies[1:] {
			r.checkLimit(policy.limit, worst[policy.limit])
		}
		r.checkLimit("policy_fetched_twice", float64(refetched))
	}
	return r, nil
}

// simulationResults has the counters of two runs of the same simulation: without and with
// read-ahead.
type simulationResults struct{ noReadAhead, withReadAhead rival.Result }

// simulate runs all simulations of one eviction policy, with a cache that has room for the given
// number of chunks.
func (c *policyCommand) simulate(ctx context.Context, chunks int, open rival.Open) (results []simulationResults, err error) {
	for i := range uint64(simulations) {
		workload := rival.DefaultWorkload(c.Seed + i)
		if c.Quick {
			workload.Hours = 1
		}
		if err := ctx.Err(); err != nil {
			return nil, context.Cause(ctx)
		}
		results = append(results, simulationResults{rival.Replay(workload, chunks, 0, open), rival.Replay(workload, chunks, rival.Ahead, open)})
	}
	return results, nil
}

// addPolicyMeasurements adds the figures of one eviction policy to the report. Each figure has one
// value for each simulation.
func addPolicyMeasurements(r *report, conditions string, results []simulationResults) {
	add := func(name, notes, unit string, value func(simulationResults) float64) {
		var s sample
		for _, result := range results {
			s = append(s, value(result))
		}
		r.addMeasurement(name, conditions, notes, unit, s)
	}
	add("found in the cache", "share of all reads that found their chunk cached, without read-ahead", "%",
		func(x simulationResults) float64 { return percent(x.noReadAhead.Hits, x.noReadAhead.Reads) })
	add("found after a seek backwards", "share of the first reads after seeks backwards that found their chunk cached, without read-ahead", "%",
		func(x simulationResults) float64 { return percent(x.noReadAhead.BackHits, x.noReadAhead.Backs) })
	add("found when read again",
		"when a viewer reads the same chunk twice in a row: share of the second reads that found the chunk still cached, without read-ahead",
		"%",
		func(x simulationResults) float64 { return percent(x.noReadAhead.AgainHits, x.noReadAhead.Agains) })
	add("fetched", fmt.Sprintf("chunks that the node fetches, with %d chunks of read-ahead", rival.Ahead), "for 1000 reads",
		func(x simulationResults) float64 { return 10 * percent(x.withReadAhead.Fetches, x.withReadAhead.Reads) })
	add("fetched twice",
		fmt.Sprintf(
			"chunks that were fetched again although, since the previous fetch, a viewer had always been at the chunk or up to %d chunks before it",
			rival.Ahead),
		"chunks",
		func(x simulationResults) float64 { return float64(x.withReadAhead.Refetched) })
}

func percent(part, whole int) float64 { return 100 * float64(part) / float64(whole) }
