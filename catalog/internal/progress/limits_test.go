package progress_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The tests of package plays follow these rules through changes of the library.
func TestLimitsOfAReport(t *testing.T) {
	for name, c := range map[string]struct {
		played, other   float64 // the lengths of two versions of a film
		position, start float64 // where the first was left, and where the other starts
		watched         bool
	}{
		"only opened":           {6000, 6000, 9, 0, false},
		"begun":                 {6000, 6000, 10, 10, false},
		"before the credits":    {6000, 6000, 5399, 5399, false},
		"in the credits":        {6000, 6000, 5400, 0, true},
		"a clip":                {299, 299, 100, 0, false},
		"a short film":          {300, 300, 100, 100, false},
		"three minutes longer":  {6000, 6180, 900, 900, false},
		"another cut":           {6000, 6181, 900, 0, false},
		"another cut, short":    {949, 1000, 100, 0, false},
		"another cut, finished": {6000, 7000, 6000, 0, true},
	} {
		film := progress.Item{Work: 1, Kind: progress.Film}
		h := progress.NewHistory([]progress.File{
			{ID: 1, Item: film, Extent: progress.Extent{Length: c.played}},
			{ID: 2, Item: film, Extent: progress.Extent{Length: c.other}},
		}, nil, 0)
		h.Report(1, teleplay.ProgressUpdate{Position: c.position}, nil, time.Unix(1e9, 0))
		s := h.State(2)
		if start := s.Start(teleplay.Video, false, c.other); start != c.start || s.Completed != c.watched {
			t.Errorf("%s: the other version starts at %v with watched = %v, want %v and %v", name, start, s.Completed, c.start, c.watched)
		}
	}
}
