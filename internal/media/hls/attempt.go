package hls

import (
	"fmt"

	"github.com/teleplay/teleplay/internal/media/playback"
)

const (
	// longestLead is the time before a segment up to which runs look for a keyframe.
	longestLead = 40.0
	// longestPadding is the time in seconds for which a track that ends too early is continued. It is also the
	// time for which a film may be longer than it says.
	longestPadding = 60
)

// attempt is one run of ffmpeg. The first attempt for a segment suits most films and reads least. Each
// further one repairs a fault of the one before.
type attempt struct {
	segment      int     // the first segment
	lead         float64 // how long before the segment the run reads the film
	padStart     bool    // the first frame is also shown before its time
	padEnd       bool    // the last frame and silence continue to the end of the film
	soundChanges bool    // the sound is not padded at its start, which ffmpeg would repeat after each change of its format
	silent       bool    // silence replaces the sound; the run ends after longestSilence
	soundLasts   bool    // the sound continues long after the picture; see waitArgs
	black        bool    // black frames replace the picture, which has ended long before
}

// fault says what is wrong with a segment.
type fault string

const (
	pictureIsLate fault = "the picture begins too late"
	noPicture     fault = "there is no picture"
	pictureEnds   fault = "the picture ends too early"
	longMoof      fault = "a keyframe is missing for too long"
	soundIsLate   fault = "the sound begins too late"
	soundEnds     fault = "the sound ends too early"
	soundRepeats  fault = "the sound begins again"
)

func (f fault) Error() string { return string(f) }

func (f *Film) firstAttempt(segment int) attempt {
	a := attempt{segment: segment, lead: soundLead}
	switch {
	case f.version.Burn != playback.None: // a subtitle that is still shown may have begun so long ago
		a.lead = 8
	case !f.facts.Indexed: // decoding begins at the first keyframe after the seek, and not at the one before
		a.lead = 3
	case !f.copiesPicture():
		a.lead = 2 * soundLead
	}
	return a
}

// end returns the first segment that an attempt does not make.
func (f *Film) end(a attempt) int {
	if a.silent { // the attempt before has only shown that so much sound is missing
		return max(a.segment+1, f.SegmentAt(f.Start(a.segment)+longestSilence-1))
	}
	return f.Segments()
}

// repair returns the attempt that follows a fault in a segment, or an error if no attempt is left.
func (f *Film) repair(failed attempt, segment int, fault fault) (attempt, error) {
	if f.copiesPicture() && (fault == longMoof || failed.soundLasts) {
		if failed.soundLasts || segment+1 < f.Segments() {
			return failed, filmError{ErrNoVersion, "The film has too few keyframes, so its picture must be converted. Choose a quality."}
		}
		failed.segment, failed.soundLasts = segment, true
		return failed, nil
	}
	if failed.black && segment == failed.segment && fault != soundRepeats { // the sound has ended, too
		return failed, f.damagedAt(segment, noPicture)
	}
	a := failed
	if segment != a.segment {
		a = attempt{segment: segment, lead: a.lead, soundChanges: a.soundChanges}
	}
	before := a
	switch fault {
	case noPicture, pictureIsLate:
		a.padEnd = a.padEnd || fault == noPicture
		if _, seeks := f.seek(a); seeks && a.lead < longestLead {
			a.lead = min(4*a.lead, longestLead)
		} else {
			a.padStart = true
		}
	case pictureEnds:
		a.padEnd = !f.copiesPicture() || a.padEnd
	case soundIsLate:
		a.lead = min(4*a.lead, longestLead)
	case soundEnds:
		if !f.convertsSound() {
			return a, filmError{ErrNoVersion, "The sound has a gap, so it must be converted. Load the film again."}
		}
		a.padEnd, a.silent = true, a.padEnd
	case soundRepeats:
		a.soundChanges = true
	}
	if a == before && !f.copiesPicture() && f.hasSound() && (fault == pictureEnds || fault == noPicture) {
		if a.soundLasts {
			return attempt{segment: segment, lead: f.firstAttempt(segment).lead, soundChanges: a.soundChanges, black: true}, nil
		}
		a.soundLasts = true
	}
	if a == before && segment == failed.segment {
		return a, f.damagedAt(segment, fault)
	}
	return a, nil
}

func (f *Film) damagedAt(segment int, fault fault) error {
	at := int(f.Start(segment))
	return filmError{ErrDamaged, fmt.Sprintf("The film is damaged or incomplete at %d:%02d:%02d: %s. Try another position, or add the file again.",
		at/3600, at/60%60, at%60, fault)}
}
