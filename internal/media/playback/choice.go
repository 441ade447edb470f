package playback

import (
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
)

// These are the ways in which a subtitle track is shown.
const (
	TextSubtitle    = "text"    // the client gets WebVTT
	PGSSubtitle     = "pgs"     // the client gets the pictures, or a node burns them in
	PictureSubtitle = "picture" // a node burns the pictures in
)

// SubtitleKind returns how a subtitle track of a film is shown, or "" if it cannot be shown. Package embedded reads
// the tracks of the first two kinds.
func SubtitleKind(f facts.Facts, t facts.Track) string {
	matroska := f.Container == "mkv" || f.Container == "webm"
	switch {
	case matroska && slices.Contains([]string{"srt", "ass", "webvtt"}, t.Codec), f.Container == "mp4" && t.Codec == "mov_text":
		return TextSubtitle
	case matroska && t.Codec == "pgs":
		return PGSSubtitle
	case slices.Contains([]string{"pgs", "vobsub", "dvbsub"}, t.Codec):
		return PictureSubtitle
	}
	return ""
}

// WithoutCovers returns the facts without the still pictures that some files have as tracks before the film's
// picture, and their number. The index is that of the first track, so the rest has none.
func WithoutCovers(f facts.Facts) (facts.Facts, int) {
	n := slices.IndexFunc(f.Video, func(t facts.Track) bool { return !slices.Contains([]string{"mjpeg", "png", "MPNG"}, t.Codec) })
	if n <= 0 {
		return f, 0
	}
	f.Video, f.Indexed = f.Video[n:], false
	return f, n
}

// ChooseTracks returns the numbers of the audio track and the subtitle track with which a film starts for a person.
// Each may be None.
func ChooseTracks(f facts.Facts, l Languages) (audio, subtitle int) {
	audio = chooseAudio(f, l)
	return audio, ChooseSubtitle(f, l, audio)
}

func chooseAudio(f facts.Facts, l Languages) (audio int) {
	var tracks candidates
	for n, t := range withLanguages(f.Audio) {
		one := candidate{t, n, 0}
		if t.NoDecoder {
			one.cost = 1
		}
		tracks = append(tracks, one)
	}
	if slices.ContainsFunc(f.Audio, func(t facts.Track) bool { return t.Channels > 0 && t.File == 0 }) {
		tracks = tracks.where(func(t facts.Track) bool { return t.Channels > 0 || t.File != 0 }) // a broadcast lists tracks that have no packets
	}
	if audio = tracks.named(l.Series.Audio); audio != None {
		return audio
	}
	if audio = tracks.madeFor("").bestIn(l.Audio...); audio == None {
		audio = tracks.best()
	}
	if l.Narration && audio != None {
		narrated, understood := tracks.madeFor(facts.Narration), append(slices.Clip(l.Audio), languageOf(f.Audio[audio]))
		return firstFound(narrated.bestIn(understood...), narrated.where(func(t facts.Track) bool { return t.Language == "" }).best(), audio)
	}
	return audio
}

// firstFound returns the first of the numbers that is not None, or None.
func firstFound(numbers ...int) int {
	if i := slices.IndexFunc(numbers, func(n int) bool { return n != None }); i >= 0 {
		return numbers[i]
	}
	return None
}

// ChooseSubtitle returns the number of the subtitle track that a person gets with an audio track, or None. files
// describes the subtitle files beside the film; their numbers follow those of the film's tracks.
func ChooseSubtitle(f facts.Facts, l Languages, audio int, files ...facts.Track) int {
	f.Audio, f.Subtitles, files = withLanguages(f.Audio), withLanguages(f.Subtitles), withLanguages(files)
	var tracks candidates
	for n, t := range f.Subtitles {
		if cost := slices.Index([]string{TextSubtitle, PGSSubtitle, PictureSubtitle}, SubtitleKind(f, t)); cost >= 0 {
			tracks = append(tracks, candidate{t, n, cost})
		}
	}
	for n, t := range files {
		tracks = append(tracks, candidate{t, len(f.Subtitles) + n, 0})
	}
	if n := tracks.named(l.Series.Subtitle); n != None || l.NoSubtitles {
		return n
	} else if l.Series.SubtitlesOff {
		l.Mode = OnlyForced
	}
	tracks = tracks.where(isNoCommentary)
	spoken, others := "", []string{} // the languages of the chosen audio track and of the other ones
	for n, t := range f.Audio {
		if n == audio {
			spoken = LanguageCode(t.Language)
		} else {
			others = append(others, t.Language)
		}
	}
	if l.Mode == Always || (l.Mode == ForeignSound && spoken != "" && !IsAmong(spoken, l.Subtitles...)) {
		if n := tracks.bestFull(l); n != None {
			return tracks.suited(l, n)
		}
	}
	if l.Mode == AsMarked {
		usual := chooseAudio(f, Languages{})
		isDub := audio != None && !IsAmong(spoken, f.Audio[usual].Language)
		if n := tracks.marked(l, spoken, isDub); n != None {
			return tracks.suited(l, n)
		}
	}
	forced := tracks.where(isForced)
	// A forced track in the language of another audio track belongs to that track.
	unclaimed := forced.where(func(t facts.Track) bool { return !IsAmong(t.Language, others...) })
	return firstFound(forced.bestIn(append([]string{spoken}, l.Subtitles...)...), unclaimed.best())
}

// candidate is a track that may be chosen.
type candidate struct {
	facts.Track
	number int
	cost   int // higher for a kind that is harder to show or to play
}

type candidates []candidate

func (c candidates) where(keep func(facts.Track) bool) candidates {
	return slices.DeleteFunc(slices.Clone(c), func(one candidate) bool { return !keep(one.Track) })
}

// marked returns the subtitles with all lines if the film marks some as its default, or None. Those in a language of
// the person go first. The mark is meant for the film's usual sound, so a dub gets no subtitles in its own language.
func (c candidates) marked(l Languages, spoken string, isDub bool) int {
	full := c.where(func(t facts.Track) bool { return !isForced(t) && !(isDub && IsAmong(t.Language, spoken)) })
	defaults := full.where(func(t facts.Track) bool { return t.Default })
	// Some programs mark every track. The forced one for the sound is then enough.
	if len(defaults) == 0 || c.where(func(t facts.Track) bool { return t.Default && isForced(t) }).bestIn(spoken) != None {
		return None
	}
	return firstFound(defaults.bestIn(l.Subtitles...), full.bestIn(l.Subtitles...), defaults.best())
}

// suited returns the subtitles in the language of track n that are for deaf people or are not, as the person prefers, or else n.
func (c candidates) suited(l Languages, n int) int {
	chosen, wanted := c[slices.IndexFunc(c, func(one candidate) bool { return one.number == n })], facts.Purpose("")
	if l.Deaf {
		wanted = facts.Deaf
	}
	if chosen.Purpose == wanted {
		return n
	}
	return firstFound(c.madeFor(wanted).where(func(t facts.Track) bool { return !isForced(t) && t.Language == chosen.Language }).best(), n)
}

// bestFull returns the best subtitles with all lines that a person may be able to read.
func (c candidates) bestFull(l Languages) int {
	full := c.where(func(t facts.Track) bool { return !isForced(t) })
	if n := full.bestIn(l.Subtitles...); n != None {
		return n
	}
	return full.where(func(t facts.Track) bool { return len(l.Subtitles) == 0 || LanguageCode(t.Language) == "" }).best()
}

// bestIn returns the number of the best track in the first of the languages that has one, or None.
func (c candidates) bestIn(languages ...string) int {
	for _, wanted := range languages {
		for most := range 3 {
			near := c.where(func(t facts.Track) bool {
				d, ok := distance(t.Language, wanted)
				return ok && d <= most
			})
			if len(near) > 0 {
				return near.best()
			}
		}
	}
	return None
}

// best returns the number of the track that suits most people, or None if there is no track.
func (c candidates) best() int {
	if len(c) == 0 {
		return None
	}
	rank := func(one candidate) []int {
		r := []int{0, one.cost, 1}
		if one.Purpose != "" {
			r[0] = 1
		}
		if one.Default {
			r[2] = 0
		}
		return r
	}
	return slices.MinFunc(c, func(a, b candidate) int { return slices.Compare(rank(a), rank(b)) }).number
}
