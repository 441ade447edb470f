package details

import (
	"math"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/works"
)

// maxName is how many characters of a name or a role are stored.
const maxName = 100

// maxPeople is how many people of each job are stored. The search has all their names in memory.
var maxPeople = map[string]int{works.Director: 10, works.Actor: 50}

// cleanPeople returns the first directors and then the first actors. An actor with several roles is listed once.
func cleanPeople(people []works.Person) (clean []works.Person) {
	for _, job := range []string{works.Director, works.Actor} {
		places := map[string]int{}
		for _, p := range people {
			if p.Job != job {
				continue
			}
			p.Name, p.Role = plainLine(p.Name, maxName), plainLine(p.Role, maxName)
			key := works.NameKey(p.Name)
			if at, listed := places[key]; listed {
				if !strings.Contains(clean[at].Role, p.Role) {
					clean[at].Role = plain(join([]string{clean[at].Role, p.Role}, " / "), maxName)
				}
			} else if key != "" && len(places) < maxPeople[job] {
				places[key] = len(clean)
				clean = append(clean, p)
			}
		}
	}
	return clean
}

// completePeople returns the people, and those of the others whose job none of them has.
func completePeople(people, others []works.Person) []works.Person {
	all := slices.Clone(people)
	for _, other := range others {
		if !slices.ContainsFunc(people, func(p works.Person) bool { return p.Job == other.Job }) {
			all = append(all, other)
		}
	}
	return all
}

// cleanRating rounds an audience rating to one decimal. It returns 0 for one outside the scale.
func cleanRating(rating float64) float64 {
	if rating > 0 && rating <= 10 {
		return math.Round(10*rating) / 10
	}
	return 0
}

func plainLine(text string, n int) string { return strings.Join(strings.Fields(plain(text, n)), " ") }
