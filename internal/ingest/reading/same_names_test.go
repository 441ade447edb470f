package reading_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

// Each paragraph of the file has the names in one folder. An upload, a file for the bot and a post must all give the result.
func TestNamesMeanTheSameOnAllWays(t *testing.T) {
	text := string(check.Must(os.ReadFile("testdata/names.list"))(t))
	for paragraph := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		var s scene
		var uploads []works.File
		for line := range strings.Lines(paragraph) {
			s.add(strings.TrimSpace(line))
			uploads = append(uploads, works.File{ID: int32(len(s.posts)), Name: s.lines[len(uploads)], Kind: teleplay.Video})
		}
		_, sent := group(s.posts, "")
		_, posted := group(s.posts, "CineBay")
		for way, places := range map[string][]works.Place{"upload": works.Group(uploads), "bot": sent, "post": posted} {
			for i, p := range places {
				if got := describeWithRange(p); got != s.wants[i] {
					t.Errorf("%s: %s is %q, want %q", way, s.lines[i], got, s.wants[i])
				}
			}
		}
	}
}

func describeWithRange(p works.Place) string {
	text := describe(p)
	if p.LastEpisode > 0 {
		text += fmt.Sprint("-", p.LastEpisode)
	}
	if p.Role == teleplay.RoleEpisode && p.Part > 0 {
		text += fmt.Sprint(" part ", p.Part)
	}
	if p.Role == teleplay.RoleEpisode && p.Label != "" {
		text += " <" + p.Label + ">"
	}
	return text
}

func TestRandomNamesMeanTheSameOnAllWays(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(choices string) string {
		all := strings.Split(choices, "|")
		return all[random.IntN(len(all))]
	}
	for range 400 {
		name := pick("|||[Grp] |@CineBay |www.site.example - ") + pick("Low Tide|Dust|The Paper Kings|Dash Cam|Тихая гавань|Zone 9|A Year of Salt|海边小镇") + " " +
			pick("(2019)|2019|2019г|S02E04|(2019) S01E04|S02 E04|2x04|02E04|S02E04-E06|S02 Ep 04 to 06|"+
				"Season 2 Episode 4|2 сезон 4 серия|Ep07v2|S03|S03 COMBINED") +
			pick("| Dual Audio| Hindi| EXTENDED") + pick(" 720p| 1080p WEB-DL x264| [BD 1080p]| HDRip ESub") + pick("||| part002")
		name = strings.ReplaceAll(name, " ", pick(" | |.|_|%20")) + ".mkv"
		var s scene
		s.add(name)
		want := describeWithRange(works.Group([]works.File{{ID: 1, Name: name, Kind: teleplay.Video}})[0])
		for _, channel := range []string{"", "CineBay"} {
			if _, places := group(s.posts, channel); describeWithRange(places[0]) != want {
				t.Errorf("%s is %q as an upload, but %q in the chat %q", name, want, describeWithRange(places[0]), channel)
			}
		}
	}
}
