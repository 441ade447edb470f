package freeport_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/freeport"
)

// TestNoPortIsGivenTwice reserves so many ports that random ones would almost certainly overlap. No
// server has started on any of them.
func TestNoPortIsGivenTwice(t *testing.T) {
	given := map[int]bool{}
	for range 300 {
		first := freeport.For(t)
		for port := first; port < first+freeport.Count; port++ {
			if given[port] {
				t.Fatalf("port %d was reserved twice", port)
			}
			given[port] = true
		}
	}
}
