package playback

import "github.com/teleplay/teleplay/internal/media/facts"

// SeriesChoice has the tracks and the quality that a person has chosen last for an episode of a series. They go before the person's
// languages in all its episodes. Its JSON is stored.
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
}

// NameOf returns the name of a track.
func NameOf(t facts.Track) *TrackName {
	return &TrackName{LanguageCode(t.Language), t.Title, isForced(t), t.File != 0, PurposeOf(t)}
}

// named returns the number of the track with this name, or else of the best similar track in its language, or None.
func (c candidates) named(name *TrackName) int {
	if name == nil {
		return None
	}
	full, track := *name, facts.Track{Language: name.Language, Title: name.Title, Purpose: name.Purpose}
	full.Language, full.Purpose = languageOf(track), PurposeOf(track)
	if n := c.where(func(t facts.Track) bool { return *NameOf(t) == *name || *NameOf(t) == full }).best(); n != None {
		return n
	}
	similar := c.where(func(t facts.Track) bool { return isForced(t) == name.Forced })
	if n := similar.madeFor(full.Purpose).bestIn(full.Language); n != None {
		return n
	}
	return similar.where(isNoCommentary).bestIn(full.Language)
}
