package details_test

import (
	"cmp"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/works/details"
)

func TestMinAge(t *testing.T) {
	const unknown = -1
	for _, c := range []struct {
		rating, country string
		want            int
	}{
		{"G", "", 0}, {"PG", "US", 8}, {"PG-13", "", 13}, {"Rated R", "", 17}, {"NC-17", "US", 18},
		{"Rated PG-13 for violence, and 2 rude words", "", 13}, {"TV-MA", "", 17}, {"TV-Y7-FV", "", 7}, {"tv-pg-lv", "", 8},
		{"US:R / US:Rated R", "", 17}, {"US-R", "", 17}, {"UK:U", "", 0}, {"12A", "GB", 12}, {"R18", "GB", 18},
		{"FSK 12", "", 12}, {"Germany:FSK ab 16", "", 16}, {"DE-6", "", 6}, {"0", "DE", 0}, {"16+", "RU", 16}, {"-12", "FR", 12},
		{"MA15+", "AU", 15}, {"M", "AU", 15}, {"M", "nz", 16}, {"M/12", "PT", 12}, {"IT-T", "", 0}, {"VM14", "IT", 14},
		{"A", "IN", 18}, {"A", "ES", 0}, {"India:A", "ES", 18}, {"R", "CA", 18}, {"U/A", "IN", 12},
		{"US:R / DE:12", "DE", 17}, {"US:R / DE:12", "FR", 17}, {"US:NR / DE:12", "US", 12},
		{"US:R", "", 17}, {"Rated PG-13", "DE", 13}, {"Germany:FSK 12", "US", 12}, {"Freigegeben ab 16 Jahren", "", 16}, {"III", "HK", 18},
		{"GB:15 / US:R", "GB", 17}, {"GB:15 / US:R", "US", 17}, {"GB:15 / US:R", "FR", 17}, {"UK:15/USA:R/Sweden:11", "SE", 17},
		{"US:Rated R for gore / DE:16", "DE", 17}, {"R - 17+ (violence & profanity)", "", 17}, {"PG-13 - Teens 13 or older", "", 13},
		{"PG / R", "US", 17}, {"PG/R", "US", 17}, {"PG, R", "US", 17}, {"PG-13 | NC-17", "US", 18},
		{"PG R", "US", 17}, {"PG (R uncut)", "US", 17}, {"US:PG DE:16", "US", 16},
		{"Rated PG for peril; Rated R for gore", "US", 17}, {"FSK 12 oder 16", "DE", 16}, {"FSK 6/16", "DE", 16}, {"R: 2 scenes of gore", "US", 17},
		{"Australia:MA", "US", 15}, {"Australia MA", "US", 15}, {"Rated M", "US", 15}, {"AU:R", "US", 18},
		{"Australia:R 18+", "US", 18}, {"NZ:R13", "US", 13}, {"Singapore:M18", "US", 18},
		{"TV MA", "US", 17}, {"TVMA", "US", 17}, {"TV_14", "US", 14}, {"NC17", "US", 18},
		{"NC 17", "US", 18}, {"PG13", "US", 13}, {"Ｒ１８＋", "JP", 18}, {"Adults only", "US", 18},
		{"Portugal:M/6", "US", 6}, {"Canada:14A", "US", 14}, {"Finland:K-16", "US", 16},
		{"Rated: R", "US", 17}, {"U/A 16+", "IN", 16}, {"G (all ages)", "US", 0}, {"R 99", "US", details.MaxAge},
		{"FR-U", "US", 0}, {"NL-AL", "US", 0}, {"SE-Btl", "US", 0}, {"JP-G", "US", 0},
		{"SG-PG", "US", 8}, {"UK U", "US", 0}, {"Australia G", "US", 0}, {"BBFC PG", "US", 8},
		{"India A", "ES", 18}, {"New Zealand M", "US", 16}, {"Germany:o.Al.", "US", 0}, {"FSK o. A.", "DE", 0},
		{"Freigegeben ohne Altersbeschränkung", "DE", 0}, {"Tous public", "FR", 0},
		{"N/A", "IN", unknown}, {"Nothing at all", "US", unknown},
		{"", "", unknown}, {"NR", "US", unknown}, {"Not Rated", "", unknown}, {"A", "", unknown}, {"1995", "", unknown}, {"99", "", unknown},
	} {
		got := unknown
		if age := details.MinAge(c.rating, c.country); age != nil {
			got = *age
		}
		if got != c.want {
			t.Errorf("MinAge(%q, %q) = %d, want %d", c.rating, c.country, got, c.want)
		}
	}
}

// A further rating never makes a list milder, in any order and with any separator.
func TestTheStrictestOfAListCounts(t *testing.T) {
	ratings := strings.Split(
		"G,PG,PG-13,Rated R,NC-17,TV-Y7,TV-MA,FSK 6,DE:16,UK:U,GB:12A,Australia:MA,Rated M,Portugal:M/6,U/A,18+,NR,US:Not Rated,Rated PG for mild peril", ",")
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var list []string
		want := -1
		for range 2 + random.IntN(3) {
			one := ratings[random.IntN(len(ratings))]
			if age := details.MinAge(one, "US"); age != nil {
				want = max(want, *age)
			}
			list = append(list, one)
		}
		text := strings.Join(list, []string{" / ", "/", "|", ", ", "; "}[random.IntN(5)])
		if got := details.MinAge(text, "US"); *cmp.Or(got, new(-1)) != want {
			t.Fatalf("MinAge(%q) = %d, want %d", text, *cmp.Or(got, new(-1)), want)
		}
	}
}

func FuzzMinAge(f *testing.F) {
	f.Add("Rated PG for peril / DE:FSK 12", "US")
	f.Fuzz(func(t *testing.T, rating, country string) {
		if age := details.MinAge(rating+" / NC-17", country); age == nil || *age < 18 || *age > details.MaxAge {
			t.Errorf("%q makes NC-17 milder", rating)
		}
	})
}
