package main

import (
	"math"
	"slices"
	"time"
)

// sample has several measured values of the same quantity, in any order.
type sample []float64

// percentile returns the smallest value v in the sample for which at least p percent of the values
// are v or less. It returns NaN if the sample is empty or contains a NaN.
func (s sample) percentile(p float64) float64 {
	if len(s) == 0 {
		return math.NaN()
	}
	sorted := slices.Sorted(slices.Values(s))
	if math.IsNaN(sorted[0]) { // slices.Sorted puts NaN first
		return sorted[0]
	}
	rank := int(math.Ceil(p / 100 * float64(len(s))))
	return sorted[min(max(rank, 1), len(s))-1]
}

func (s sample) median() float64 { return s.percentile(50) }

// ratios returns the ratio of each pair of values that were measured in turn.
func ratios(values, baseline sample) (s sample) {
	for i, v := range values {
		s = append(s, v/baseline[i])
	}
	return s
}

func ms(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// mbPerSecond returns the rate, in MB/s, at which n bytes were transferred in the time d. 1 MB is
// 10⁶ bytes.
func mbPerSecond(n int64, d time.Duration) float64 { return float64(n) / 1e6 / d.Seconds() }

// inMB converts a number of bytes to MB. 1 MB is 10⁶ bytes.
func inMB(n int64) float64 { return float64(n) / 1e6 }
