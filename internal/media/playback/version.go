// Package playback decides how a client plays a film: directly, or as a version that a node converts. It
// reads no file and starts no program, so all clients get the same decisions.
package playback

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// None is the number of a track that a version does not have.
const None = -1

// Sound says what a converter makes of an audio track.
type Sound int

const (
	Copy     Sound = iota // the track as it is
	Stereo                // AAC with two channels
	Surround              // AAC 5.1
	Dolby                 // AC-3 5.1, for devices that pass it on to an amplifier
	MP3                   // two channels, for devices that list no AAC; it needs Converters.MP3
)

var soundNames = []string{Copy: "copy", Stereo: "stereo", Surround: "surround", Dolby: "dolby", MP3: "lame"}

// Version says what a converter makes of a film. Versions of a file that differ at most in TS and FromZero share one job.
type Version struct {
	// Height is 0 if the picture is copied. Otherwise it is the Height of one of the Qualities, and the picture
	// becomes H.264 that fits into 16:9 of this height, or of this width if it is upright. It is never enlarged.
	Height int
	Audio  int // the audio track, or None
	Sound  Sound
	Burn   int  // the subtitle track that is drawn into the converted picture, or None
	TS     bool // true = the fragments are MPEG-TS, and not fragmented MP4
	// FromZero is true if the fragments have the film's own times, and not 10 s more. It excludes TS.
	FromZero bool
	// AudioFile and BurnFile are the ids of the files beside the film in which Audio and Burn count; 0 = the film itself.
	AudioFile, BurnFile int32
	// Song is zero for a film. Otherwise only TS counts beside it.
	Song Song
}

// NeedsFiles reports whether the version takes a track from a file beside the film.
func (v Version) NeedsFiles() bool { return v.AudioFile != 0 || v.BurnFile != 0 }

// Quality is a size of converted pictures.
type Quality struct {
	Height  int
	Bitrate int64 // the picture's limit, in bits a second
}

// Qualities are the sizes of converted pictures, the largest first.
var Qualities = []Quality{{2160, 25_000_000}, {1080, 8_000_000}, {720, 4_000_000}, {480, 1_500_000}, {360, 700_000}}

// Bitrate returns the limit of the converted picture in bits a second, or 0 if the picture is copied.
func (v Version) Bitrate() int64 {
	for _, q := range Qualities {
		if q.Height == v.Height {
			return q.Bitrate
		}
	}
	return 0
}

// String returns the version as one element of a path, for example "copy-stereo0", "copy-stereo0of17" or "720-copy1-burn2-ts".
func (v Version) String() string {
	if v.IsSong() {
		return v.songName()
	}
	of := func(file int32) string {
		if file == 0 {
			return ""
		}
		return fmt.Sprint("of", file)
	}
	s := "copy"
	if v.Height != 0 {
		s = strconv.Itoa(v.Height)
	}
	if v.Audio != None {
		s += fmt.Sprintf("-%s%d", soundNames[v.Sound], v.Audio) + of(v.AudioFile)
	}
	if v.Burn != None {
		s += fmt.Sprintf("-burn%d", v.Burn) + of(v.BurnFile)
	}
	if v.TS {
		s += "-ts"
	} else if v.FromZero {
		s += "-zero"
	}
	return s
}

// trackPattern matches the number of a track, and the id of its file.
const trackPattern = `(\d{1,2})(?:of(\d{1,10}))?`

var (
	versionPattern = regexp.MustCompile(`^(copy|\d{3,4})(?:-(copy|stereo|surround|dolby|lame)` + trackPattern + `)?(?:-burn` + trackPattern + `)?(-ts|-zero)?$`)
	errNoVersion   = teleplay.Fail(teleplay.ErrNotFound, "not_found", "This is no version of a film. Take the version from the playback plan.")
)

// ParseVersion accepts only what String returns for a valid version, so each version has one name.
func ParseVersion(s string) (Version, error) {
	if strings.HasPrefix(s, songPrefix) {
		return parseSong(s)
	}
	m := versionPattern.FindStringSubmatch(s)
	if m == nil {
		return Version{}, errNoVersion
	}
	number := func(digits string, otherwise int) int {
		if n, err := strconv.Atoi(digits); err == nil {
			return n
		}
		return otherwise
	}
	v := Version{
		Height: number(m[1], 0), TS: m[7] == "-ts", FromZero: m[7] == "-zero",
		Sound: Sound(max(slices.Index(soundNames, m[2]), 0)), Audio: number(m[3], None), AudioFile: int32(number(m[4], 0)),
		Burn: number(m[5], None), BurnFile: int32(number(m[6], 0)),
	}
	if v.String() != s || (v.Bitrate() == 0 && (v.Height != 0 || v.Burn != None)) || (v.AudioFile != 0 && v.Sound == Copy) {
		return Version{}, errNoVersion
	}
	return v, nil
}

// MarshalText returns String.
func (v Version) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText calls ParseVersion.
func (v *Version) UnmarshalText(text []byte) (err error) {
	*v, err = ParseVersion(string(text))
	return err
}

// Beside has the files beside a film that a version needs. The others are zero. Nodes send it to each other as JSON.
type Beside struct {
	Sound    teleplay.File `json:"sound,omitzero"`
	Index    teleplay.File `json:"index,omitzero"`    // the .idx file of VobSub, which Version.BurnFile names
	Pictures teleplay.File `json:"pictures,omitzero"` // its .sub file
	NoFilm   bool          `json:"no_film,omitempty"` // true = the viewer's library does not list the film, so nothing is known
}

// Files returns those that are not zero.
func (b Beside) Files() []teleplay.File {
	return slices.DeleteFunc([]teleplay.File{b.Sound, b.Index, b.Pictures}, func(f teleplay.File) bool { return f.ID == 0 })
}

// Stored returns the version whose fragments a job stores for v. Each answer gets the form that was asked for.
func (v Version) Stored() Version {
	v.TS, v.FromZero = false, false
	return v
}
