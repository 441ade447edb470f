package playback

import (
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// SeriesChoice has the tracks and the quality that a person has chosen last for an episode of a series. They go before the person's
// languages in all its episodes. A film has one for itself, with only tracks. Its JSON is stored.
type SeriesChoice struct {
	Audio    *TrackName `json:"audio,omitempty"`    // nil = not chosen
	Subtitle *TrackName `json:"subtitle,omitempty"` // nil = not chosen, or SubtitlesOff
	// SubtitlesOff leaves only forced subtitles.
	SubtitlesOff bool `json:"subtitles_off,omitempty"`

	// Lines and Smallest choose among the files of an episode.
	Lines    int  `json:"lines,omitempty"`    // the highest resolution that is wanted; 0 = the best
	Smallest bool `json:"smallest,omitempty"` // of several files with one resolution
	// Heard has the languages of the first episode that was played although it had others. They count after the person's languages.
	Heard *[]string `json:"heard,omitempty"`
}

// TrackName describes a track so that another episode's track can be recognized, whatever its number is.
type TrackName struct {
	Language string        `json:"language"`
	Title    string        `json:"title"`
	Forced   bool          `json:"forced"`
	External bool          `json:"external,omitempty"`
	Purpose  facts.Purpose `json:"purpose,omitempty"` // an earlier name lacks it

	Nth     int    `json:"nth,omitempty"`     // counts the tracks that have the same name otherwise, from 1; 0 = there is only one
	Content string `json:"content,omitempty"` // names the bytes of a subtitle file
}

// NameOf returns the name of a track.
func NameOf(t facts.Track) *TrackName {
	return &TrackName{Language: LanguageCode(t.Language), Title: t.Title, Forced: isForced(t), External: t.File != 0, Purpose: PurposeOf(t)}
}

// NamesOf returns a different name for each track.
func NamesOf(tracks []facts.Track) []TrackName {
	plain := slicesx.Map(tracks, func(t facts.Track) TrackName { return *NameOf(t) })
	names := slices.Clone(plain)
	for i, name := range plain {
		if isSame := func(other TrackName) bool { return other == name }; slicesx.Count(plain, isSame) > 1 {
			names[i].Nth = 1 + slicesx.Count(plain[:i], isSame)
		}
	}
	return names
}

// IsLike reports whether two subtitles are of the same kind: both are tracks or both are files, and only their bytes may differ.
func (n TrackName) IsLike(other TrackName) bool {
	if n.Content != "" && other.Content != "" {
		n.Content = other.Content
	}
	return n == other
}

// named returns the number of the track with this name, or else of the best similar track in its language, or None.
func (c candidates) named(name *TrackName) int {
	if name == nil {
		return None
	}
	plain := *name
	plain.Nth, plain.Content = 0, ""
	full, track := plain, facts.Track{Language: name.Language, Title: name.Title, Purpose: name.Purpose}
	full.Language, full.Purpose = languageOf(track), PurposeOf(track)
	same := c.where(func(t facts.Track) bool { return *NameOf(t) == plain || *NameOf(t) == full })
	if name.Nth > 0 && name.Nth <= len(same) {
		return same[name.Nth-1].number
	} else if len(same) > 0 {
		return same.best()
	}
	similar := c.where(func(t facts.Track) bool { return isForced(t) == name.Forced })
	if n := similar.madeFor(full.Purpose).bestIn(full.Language); n != None {
		return n
	}
	return similar.where(isNoCommentary).bestIn(full.Language)
}
