package whereabouts_test

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type disks struct {
	whereabouts.Unobserved
	hasAll bool
}

func (d disks) HasAllAnywhere(teleplay.File) bool { return d.hasAll }

func TestWhereAFileIs(t *testing.T) {
	const first, current, foreign = -1, -2, -3
	type refusals = map[int64]whereabouts.Refusal
	var (
		then     = time.Unix(1, 0)
		refuses  = whereabouts.Refusal{Refuses: true}
		lost     = whereabouts.Refusal{Refuses: true, LostAt: then}
		stored   = teleplay.File{Message: 1}
		attached = teleplay.File{Message: -1, Address: posts.Address{Channel: foreign, Attached: true}}
		halfway  = stored.WithSegments([]teleplay.Segment{{Message: 1, Address: posts.Address{Channel: current}}, {Message: 2}})
	)
	for name, c := range map[string]struct {
		file      teleplay.File
		trouble   whereabouts.Map
		want      whereabouts.Reach
		forbidden bool
	}{
		"no trouble":                  {stored, whereabouts.Map{}, whereabouts.InTelegram, false},
		"an outage":                   {attached, whereabouts.Map{Outage: true}, whereabouts.OutOfReach, false},
		"a deleted post":              {teleplay.File{Missing: then}, whereabouts.Map{Outage: true}, whereabouts.Gone, false},
		"the first refusal":           {stored, whereabouts.Map{Stored: refusals{first: refuses}}, whereabouts.OutOfReach, false},
		"a lost storage channel":      {stored, whereabouts.Map{Stored: refusals{first: lost}}, whereabouts.Gone, false},
		"one segment has not moved":   {halfway, whereabouts.Map{Stored: refusals{first: lost}}, whereabouts.Gone, false},
		"another channel is lost":     {attached, whereabouts.Map{Stored: refusals{first: lost}}, whereabouts.InTelegram, false},
		"a lost attached channel":     {attached, whereabouts.Map{Attached: refusals{foreign: lost}}, whereabouts.Gone, false},
		"only the attachment is lost": {stored, whereabouts.Map{Attached: refusals{first: lost}}, whereabouts.InTelegram, false},
		"an exempt post": {attached, whereabouts.Map{Attached: refusals{foreign: lost}, Exempt: map[int32]bool{-1: true}},
			whereabouts.InTelegram, false},
		"saving is forbidden": {attached, whereabouts.Map{Attached: refusals{foreign: {Refuses: true, ForbidsSaving: true}}},
			whereabouts.OutOfReach, true},
		"forbidden, and then lost": {attached, whereabouts.Map{Attached: refusals{foreign: {Refuses: true, ForbidsSaving: true, LostAt: then}}},
			whereabouts.Gone, true},
	} {
		for _, atHome := range []bool{false, true} {
			c.trouble.Storage, c.trouble.Home = posts.Storage{First: first, Later: []int64{current}}, disks{hasAll: atHome}
			a, fromHome := c.trouble.Of(c.file), atHome && !c.forbidden
			if a.Reach != c.want || a.Plays() != (fromHome || c.want == whereabouts.InTelegram) || a.IsLastCopy() != (fromHome && c.want == whereabouts.Gone) {
				t.Errorf("%s, at home = %v: got %+v, plays = %v, last copy = %v", name, atHome, a, a.Plays(), a.IsLastCopy())
			}
		}
	}
}

func TestOrderOfVersions(t *testing.T) {
	var ranks []int
	for _, a := range []whereabouts.Answer{
		{Reach: whereabouts.Gone}, {Reach: whereabouts.OutOfReach}, {Doubtful: true}, {Reach: whereabouts.Gone, AtHome: true},
	} {
		ranks = append(ranks, a.Rank())
	}
	if !slices.IsSorted(ranks) || len(slices.Compact(slices.Clone(ranks))) != 4 {
		t.Errorf("the ranks are %v, want them to rise", ranks)
	}
}
