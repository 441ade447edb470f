package guide

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// channelOfFilms has a film in each post up to films, and no posts from there to pts.
type channelOfFilms struct {
	attach.Telegram
	films, pts int32
	floodWait  time.Duration
}

func (channelOfFilms) NextTurn() attach.Turn { return attach.Turn{IDs: attach.MaxIDs} }

func (c channelOfFilms) Posts(_ context.Context, _ int64, ids []int32) (posts []teleplay.Post, pts int32, err error) {
	if c.floodWait > 0 {
		return nil, 0, &teleplay.Error{Kind: teleplay.ErrUnavailable, Retry: c.floodWait, FloodWait: true}
	}
	for _, id := range ids {
		if id <= c.films {
			posts = append(posts, teleplay.Post{Update: teleplay.Update{Message: id, Media: &teleplay.Media{Document: int64(id), Size: 1}}})
		}
	}
	return posts, c.pts, nil
}

func TestSetupCountsWhileThePersonContinues(t *testing.T) {
	for name, c := range map[string]struct {
		channel      channelOfFilms
		first, later string // "" = no offer
		changing     bool
	}{
		"no files":     {channelOfFilms{pts: 500}, "", "", false},
		"one file":     {channelOfFilms{films: 1, pts: 9}, "Add the 1 file of", "Add the 1 file of", false},
		"many files":   {channelOfFilms{films: 3000, pts: 4000}, "found 200 in the first 5 %", "Add the 3,000 files of this channel", false},
		"a huge one":   {channelOfFilms{films: 5, pts: 1 << 30}, "Add the files of", "Add the files of", true},
		"a flood wait": {channelOfFilms{floodWait: time.Hour}, "", "", true},
	} {
		synctest.Test(t, func(t *testing.T) {
			begin := time.Now()
			counter := countChannelFiles(c.channel, -1001700000001)
			defer counter.stop()
			if waited := time.Since(begin); waited != min(c.channel.floodWait, firstCountWait) {
				t.Errorf("%s: the person has waited %v", name, waited)
			}
			for _, want := range []string{c.first, c.later} {
				q := counter.withOffer(setup.Question{})
				got := strings.Join(q.Text, " ")
				if q.Other != nil {
					got += q.Other.Label
				}
				if !strings.Contains(got, want) || (want == "" && got != "") {
					t.Errorf("%s: the offer is %q, want %q", name, got, want)
				}
				time.Sleep(time.Minute)
			}
			if got := counter.withOffer(setup.Question{}).Changing; got != c.changing {
				t.Errorf("%s: Changing = %t after two minutes", name, got)
			}
		})
	}
}
