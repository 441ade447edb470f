package works

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMissingBetween(t *testing.T) {
	at := func(season, episode int) *teleplay.FileWork {
		return &teleplay.FileWork{Role: teleplay.RoleEpisode, Season: season, Episode: episode}
	}
	for name, c := range map[string]struct {
		played, next *teleplay.FileWork
		want         [2]int
	}{
		"the next one":      {played: at(1, 2), next: at(1, 3)},
		"a gap":             {at(1, 2), at(1, 4), [2]int{1, 3}},
		"no seasons":        {at(0, 2), at(0, 9), [2]int{0, 3}},
		"a second part":     {played: at(1, 2), next: at(1, 2)},
		"a double episode":  {played: &teleplay.FileWork{Role: teleplay.RoleEpisode, Season: 1, Episode: 1, LastEpisode: 2}, next: at(1, 3)},
		"a new season":      {played: at(1, 8), next: at(2, 1)},
		"a late start":      {at(1, 8), at(2, 3), [2]int{2, 1}},
		"a very late start": {at(1, 8), at(2, 10), [2]int{2, 1}},
		"a missing season":  {at(1, 8), at(3, 1), [2]int{2, 1}},
		"running numbers":   {played: at(1, 12), next: at(2, 13)},
		"days":              {played: at(2024, 105), next: at(2024, 112)},
		"a special":         {played: at(1, 2), next: &teleplay.FileWork{Role: teleplay.RoleSpecial, Episode: 7}},
		"no work":           {played: at(1, 2)},
	} {
		if season, episode := MissingBetween(c.played, c.next); [2]int{season, episode} != c.want {
			t.Errorf("%s: season %d, episode %d is missing, want %v", name, season, episode, c.want)
		}
	}
}
