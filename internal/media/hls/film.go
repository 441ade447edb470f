// Package hls cuts a version of a film into fragments that fit together, whichever run of ffmpeg made them. It
// starts no process itself.
//
// A fragment is a few seconds of the film, and one entry of its playlist; the specification of HLS calls it a media
// segment. It consists of one or more moofs: pairs of the MP4 boxes moof and mdat. The init section describes the
// tracks of all fragments.
//
//  1. NewFilm places the cuts: at the film's keyframes if the picture is copied, else on a grid of frames.
//     So the playlist is complete before anything is converted.
//  2. A run of ffmpeg begins a little before its first fragment, and writes one moof for each keyframe.
//     All runs give a frame the same time, and put the frames of the sound on the same grid.
//  3. Film.Run sorts the moofs into fragments by their times. If a fragment lacks picture or sound, it
//     runs ffmpeg again with arguments that repair this (attempt.go).
//  4. For players that need MPEG-TS, Film.TS puts the frames of a finished fragment into that container (ts.go).
//
// A Song has the same kind of fragments without a picture (song.go).
//
// All times are film times in seconds. Inside the fragments they are 10 seconds later, unless Film.FromZero changes them (zero.go).
package hls

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"sort"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// timeOffset is added to all times in fragments, because early decode times are negative and MP4 has no such times.
	timeOffset = 10.0
	// tolerance covers the rounding of times. Matroska has milliseconds.
	tolerance = 0.002
	// copiedLength is the least length of a fragment with a copied picture.
	copiedLength = 4.0
	// convertedLength is shorter, because a viewer waits while the first fragment is encoded.
	convertedLength = 2.0
	// shortestLast is the least length of the last fragment. The picture often ends a little before the film does.
	shortestLast = 1.0
	// largestFragment limits the bytes of the film between two cuts. A browser holds a whole fragment in memory.
	largestFragment = 256 << 20
	// longestFilm limits the playlist of a film whose header is wrong.
	longestFilm = 48 * 3600.0
)

// ErrDamaged means that the film is at fault. An error that wraps it is a sentence for the viewer.
var ErrDamaged = errors.New("the film is damaged")

// ErrNoVersion means that this version cannot be made of the film. An error that wraps it is a sentence for the viewer.
var ErrNoVersion = errors.New("the film has no such version")

// Film is one version of a film with its cuts. It never changes, so goroutines can share it.
type Film struct {
	timeline
	facts     facts.Facts
	track     int // the number that facts.Video[0] has in the file
	version   playback.Version
	abilities ffmpeg.Abilities
	keyframes []float64 // the known keyframes of the output
	picture   picture   // zero if the picture is copied
}

// NewFilm places the cuts. A copied picture needs the keyframes, and they correct a duration that is too short.
// The error wraps ErrDamaged or ErrNoVersion.
func NewFilm(f facts.Facts, keyframes []facts.Keyframe, v playback.Version, a ffmpeg.Abilities) (*Film, error) {
	f, track := playback.WithoutCovers(f)
	if track > 0 {
		keyframes = nil // they are those of a cover
	}
	film := &Film{facts: f, track: track, version: v, abilities: a, timeline: timeline{f.Duration, []float64{0}}}
	if len(keyframes) > 0 { // the stated duration may be too short
		film.duration = max(f.Duration, keyframes[len(keyframes)-1].Time+0.1)
	}
	switch {
	case len(f.Video) == 0 || (v.AudioFile == 0 && v.Audio >= len(f.Audio)) || (v.BurnFile == 0 && v.Burn >= len(f.Subtitles)):
		return nil, teleplay.Fail(ErrNoVersion, "", "The film does not have the tracks of this version. Load the film again.")
	case !(film.duration > 0 && film.duration <= longestFilm):
		return nil, teleplay.Fail(ErrDamaged, "", "The file does not say how long the film is. Play it in another player.")
	case film.copiesPicture():
		if err := film.cutAtKeyframes(keyframes); err != nil {
			return nil, err
		}
	case a.Encoder == "":
		return nil, teleplay.Fail(ErrNoVersion, "", "This ffmpeg cannot encode H.264. Install an ffmpeg that has libx264.")
	case f.Video[0].Width <= 0 || f.Video[0].Height <= 0:
		return nil, teleplay.Fail(ErrDamaged, "", "The file does not say how large the picture is. Play it in another player.")
	default:
		film.picture = newPicture(f.Video[0], v.Height)
		film.cutOnGrid()
	}
	return film, nil
}

func (f *Film) copiesPicture() bool { return f.version.Height == 0 }

func (f *Film) cutAtKeyframes(keyframes []facts.Keyframe) error {
	if len(keyframes) == 0 {
		return teleplay.Fail(ErrNoVersion, "", "The film has no index, so its picture must be converted. Choose a quality.")
	}
	last := keyframes[0]
	for _, k := range keyframes {
		f.keyframes = append(f.keyframes, k.Time)
		if k.Offset-last.Offset > largestFragment {
			return errSparseIndex
		}
		if k.Time-max(last.Time, 0) >= copiedLength-tolerance && f.duration-k.Time >= shortestLast {
			f.cuts, last = append(f.cuts, k.Time), k
		}
	}
	if (f.duration-last.Time)*float64(f.facts.Bitrate)/8 > largestFragment {
		return errSparseIndex
	}
	return nil
}

var errSparseIndex = teleplay.Fail(ErrNoVersion, "", "The film's index lists too few keyframes, so its picture must be converted. Choose a quality.")

func (f *Film) cutOnGrid() {
	for n := 1; ; n++ {
		cut := f.picture.rate.seconds(n * f.picture.framesPerFragment())
		if f.duration-cut < shortestLast {
			break
		}
		f.cuts = append(f.cuts, cut)
	}
	f.keyframes = f.cuts
}

// timeline has the fragments of a film or a song.
type timeline struct {
	duration float64
	cuts     []float64 // the start of each fragment; the first is 0
}

// Fragments returns the number of fragments, which is at least 1.
func (f *timeline) Fragments() int { return len(f.cuts) }

// Start returns the time at which fragment n begins. Start(Fragments()) is the end of the film.
func (f *timeline) Start(n int) float64 {
	if n >= len(f.cuts) {
		return f.duration
	}
	return f.cuts[max(n, 0)]
}

// FragmentAt returns the fragment that contains a time, or else the first or the last fragment.
func (f *timeline) FragmentAt(seconds float64) int { return lastUpTo(f.cuts, seconds) }

// lastUpTo returns the index of the last of the sorted times that is not after t, or 0.
func lastUpTo(times []float64, t float64) int {
	return max(sort.SearchFloat64s(times, t+tolerance)-1, 0)
}

// Playlist returns the complete HLS playlist. Its URIs are init.mp4 and <n>.m4s, or with ts only <n>.ts. They have the
// query, which must be encoded.
func (f *timeline) Playlist(query string, ts bool) []byte {
	if query != "" {
		query = "?" + query
	}
	version, init, extension := 7, `#EXT-X-MAP:URI="init.mp4`+query+"\"\n", "m4s"
	if ts {
		version, init, extension = 3, "", "ts"
	}
	var entries []byte
	longest := 1.0
	for n := range f.cuts {
		// Players add up the lengths, so these are differences of rounded times.
		length := (math.Round(f.Start(n+1)*1e3) - math.Round(f.Start(n)*1e3)) / 1e3
		longest = max(longest, math.Round(length))
		entries = fmt.Appendf(entries, "#EXTINF:%.3f,\n%d.%s%s\n", length, n, extension, query)
	}
	return fmt.Appendf(nil, "#EXTM3U\n#EXT-X-VERSION:%d\n#EXT-X-TARGETDURATION:%.0f\n#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n"+
		"%s%s#EXT-X-ENDLIST\n", version, longest, init, entries)
}

// Output returns a short name of the fragments. Those of two nodes fit together if their names are equal.
func (f *Film) Output() string {
	before, after := f.Args(0)
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Append(nil, f.abilities.Version, before, after, f.cuts)))
}
