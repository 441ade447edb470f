package works

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// bonusName matches the names that releases of anime give to specials, as in "Show - OVA 01" and "Show - 00", and to
// extras, as in "Show - NCOP2". Its groups are the series, the word of a special or of an extra, and the number.
var bonusName = regexp.MustCompile(`(?i)^(.+?)` +
	`(?:[ _.-]+(?:(ova|oad|ona|sp|special)|(nc ?op|nc ?ed|op|ed|pv|cm|preview|menu))[ _-]?(\d{0,2})|[ _]-[ _]00)` +
	`(?:v\d)?(?:$|[ _]*[(\[]|[ _]-[ _])`)

// placeBonuses places the videos with a bonusName whose series has episodes beside them.
func placeBonuses(videos []*video) {
	type named struct {
		home *folder
		key  string
	}
	series, bonuses := map[named]Name{}, map[*video][]string{}
	for _, v := range videos {
		m := bonusName.FindStringSubmatch(v.text)
		if m != nil && v.Form != title.SeasonAndEpisode && (v.Film.Year == 0 || v.Form != title.NoNumber || v.Group) {
			bonuses[v] = m
		} else if v.place.Role == teleplay.RoleEpisode {
			n := named{v.folder.home, Key(v.Episode.Series)}
			series[n] = cmp.Or(series[n], v.place.Work)
		}
	}
	for v, m := range bonuses {
		key := readLabel(m[1]).key
		v.ask(titleTie, key)
		work, ok := series[named{v.folder.home, key}]
		number, _ := strconv.Atoi(m[4])
		label := strings.TrimSpace(m[2] + m[3] + " " + m[4])
		switch {
		case !ok || (v.place.Role == teleplay.RoleSpecial && v.place.Work.Key == work.Key):
		case m[3] != "":
			*v.place = Place{File: v.ID, Work: work, Role: teleplay.RoleExtra, Label: label}
		default:
			e := episode{video: v, number: cmp.Or(number, firstUnnumbered), special: true, title: label}
			e.set(work)
		}
	}
}
