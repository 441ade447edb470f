package progress

import (
	"slices"
	"time"
)

// LongAgo is the Reported time of all marks from other programs, which tells them from a person's own plays. It is also
// the date of such a mark if it has none.
func LongAgo() time.Time { return time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC) }

// TakeOver marks files as watched at their dates, but not later than latest. It skips each film or episode that has
// a play in any version or part. It returns how many films and episodes it has marked.
func (h *History) TakeOver(ids []int32, dates map[int32]time.Time, latest time.Time) int {
	marked := map[Item]bool{}
	for _, id := range slices.DeleteFunc(slices.Clone(ids), h.hasPlays) {
		f, at := h.files[id], dates[id]
		if at.Before(LongAgo()) {
			at = LongAgo()
		}
		if at.After(latest) {
			at = latest
		}
		h.record(f, Play{Position: f.Length, Duration: f.Length, Ended: true, Reported: LongAgo(), Updated: at})
		for _, e := range f.episodes() {
			marked[e] = true
		}
		if !f.hasVersions() {
			marked[f.Item] = true
		}
	}
	return len(marked)
}

func (h *History) hasPlays(id int32) bool {
	whole := *h.files[id]
	whole.Part = 0
	return len(h.playsOf(&whole)) > 0
}
