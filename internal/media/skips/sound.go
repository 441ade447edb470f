package skips

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// Sound has the fingerprints of an episode. The catalog stores it with encoding/gob, so the names must stay.
type Sound struct {
	Duration float64
	Tracks   []Track // one for each language, the main one first
}

// Track is a sound track.
type Track struct {
	Number   int // as in facts.Facts.Audio
	Language string
	Print    Print // nil until a comparison needs this track
}

// NewSound returns the sound of a film of which nothing is known yet. It returns nil if the film has no sound, or is too
// short or too long for an episode.
func NewSound(film facts.Facts) *Sound {
	if len(film.Audio) == 0 || film.Duration < 3*minSeconds || film.Duration > MaxDuration {
		return nil
	}
	s := &Sound{Duration: film.Duration}
	rank := func(t Track) int {
		switch audio := film.Audio[t.Number]; {
		case strings.Contains(strings.ToLower(audio.Title), "omment"): // a commentary, in several languages
			return 2
		case !audio.Default:
			return 1
		}
		return 0
	}
	var all []Track
	for n, t := range film.Audio {
		all = append(all, Track{Number: n, Language: playback.LanguageCode(t.Language)})
	}
	slices.SortStableFunc(all, func(a, b Track) int { return cmp.Compare(rank(a), rank(b)) })
	for _, t := range all {
		if !slices.ContainsFunc(s.Tracks, func(o Track) bool { return o.Language == t.Language }) {
			s.Tracks = append(s.Tracks, t)
		}
	}
	s.Tracks[0].Print = NewPrint(s.Duration)
	return s
}

// Need gives an empty print to the track that is compared with another episode, if it has none. It prefers a language that
// both have, because a dubbed track can have another song.
func (s *Sound) Need(other *Sound) (added bool) {
	t := s.trackFor(other)
	if t.Print != nil {
		return false
	}
	t.Print = NewPrint(s.Duration)
	return true
}

// trackFor returns the track in the common language that comes earliest in both, or else the main track.
func (s *Sound) trackFor(other *Sound) *Track {
	best, bestPlace := &s.Tracks[0], len(s.Tracks)+len(other.Tracks)
	for i, t := range s.Tracks {
		for j, o := range other.Tracks {
			if t.Language == o.Language && cmp.Or(cmp.Compare(i+j, bestPlace), cmp.Compare(t.Language, best.Language)) < 0 {
				best, bestPlace = &s.Tracks[i], i+j
			}
		}
	}
	return best
}

// knownTrackFor returns the track to compare with another episode. The main track stands in for one whose bytes have left too early.
func (s *Sound) knownTrackFor(other *Sound) *Track {
	if t := s.trackFor(other); t.Print.known() > s.Tracks[0].Print.known()/2 {
		return t
	}
	return &s.Tracks[0]
}

// Known returns the number of known frames in all prints.
func (s *Sound) Known() (n int) {
	for _, t := range s.Tracks {
		n += t.Print.known()
	}
	return n
}

func (p Print) known() (n int) {
	for from, to := range stretches(len(p), func(i int) bool { return p[i].known }) {
		n += to - from
	}
	return n
}

// Complete reports whether no print misses anything.
func (s *Sound) Complete() bool {
	return !slices.ContainsFunc(s.Tracks, func(t Track) bool { _, missing := t.Print.Missing(0); return missing })
}
