package telegram

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A player would wait for the whole second chunk of its read-ahead before it gets the first.
func TestChunksAheadAreDownloadedInTheirOrder(t *testing.T) {
	for u := teleplay.Urgent; u <= teleplay.Fill; u++ {
		var jobs []*job
		for _, id := range []teleplay.ChunkID{{Message: 2, Index: 4}, {Message: 1, Index: 90}, {Message: 1, Index: 2}, {Message: 1, Index: 1}} {
			j := &job{id: id, post: storedPost(id.Message), urgency: u}
			jobs = slices.Insert(jobs, placeOf(j, jobs), j)
		}
		var got []int
		for _, j := range jobs {
			got = append(got, int(j.id.Index))
		}
		want := []int{4, 90, 1, 2}
		if u == teleplay.Urgent { // each has its own player, and the one that has waited longest goes first
			want = []int{4, 90, 2, 1}
		}
		if !slices.Equal(got, want) {
			t.Errorf("urgency %d: the order is %v, want %v", u, got, want)
		}
	}
}
