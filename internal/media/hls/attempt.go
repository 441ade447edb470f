package hls

import (
	"fmt"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// longestLead is the time before a fragment up to which runs look for a keyframe.
	longestLead = 40.0
	// longestPadding is the time in seconds for which a track that ends too early is continued. It is also the
	// time for which a film may be longer than it says.
	longestPadding = 60
	// firstSpan is the first attempt.span. Each further one is twice as long, and is made while the one before plays.
	firstSpan = 3
)

// attempt is one run of ffmpeg. The first attempt for a fragment suits most films and reads least. Each
// further one repairs a fault of the one before.
type attempt struct {
	fragment     int     // the first fragment
	lead         float64 // how long before the fragment the run reads the film
	padStart     bool    // the first frame is also shown before its time
	padEnd       bool    // the last frame and silence continue to the end of the film
	soundChanges bool    // the sound is not padded at its start, which ffmpeg would repeat after each change of its format
	silent       bool    // silence replaces the sound; the run ends after longestSilence
	soundLasts   bool    // the sound continues long after the picture; see waitArgs
	black        bool    // black frames replace the picture, which has ended long before
	// span is the number of fragments after which the run ends; 0 = all. After the end of the picture, ffmpeg
	// encodes all the sound of a run before it writes anything.
	span int
}

// fault says what is wrong with a fragment.
type fault struct{ texts.Message }

var (
	pictureIsLate = fault{texts.New("the picture begins too late")}
	noPicture     = fault{texts.New("there is no picture")}
	pictureEnds   = fault{texts.New("the picture ends too early")}
	longMoof      = fault{texts.New("a keyframe is missing for too long")}
	soundIsLate   = fault{texts.New("the sound begins too late")}
	soundEnds     = fault{texts.New("the sound ends too early")}
	soundRepeats  = fault{texts.New("the sound begins again")}
)

func (f fault) Error() string { return f.String() }

func (f *Film) firstAttempt(fragment int) attempt {
	a := attempt{fragment: fragment, lead: soundLead}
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

// end returns the first fragment that an attempt does not make.
func (f *Film) end(a attempt) int {
	if a.silent { // the attempt before has only shown that so much sound is missing
		return max(a.fragment+1, f.FragmentAt(f.Start(a.fragment)+longestSilence-1))
	}
	if a.span > 0 {
		return min(a.fragment+a.span, f.Fragments())
	}
	return f.Fragments()
}

// paddedEnd returns the time at which the padded tracks of an attempt are cut off.
func (f *Film) paddedEnd(a attempt) float64 { return f.Start(f.end(a) + 1) }

// after returns the attempt that follows one without a fault.
func (f *Film) after(a attempt) attempt {
	if a.span == 0 || a.silent {
		return f.firstAttempt(f.end(a))
	}
	a.fragment, a.span, a.padStart = f.end(a), 2*a.span, false
	return a
}

// repair returns the attempt that follows a fault in a fragment, or an error if no attempt is left.
func (f *Film) repair(failed attempt, fragment int, fault fault) (attempt, error) {
	if f.copiesPicture() && (fault == longMoof || failed.soundLasts) {
		if failed.soundLasts || fragment+1 < f.Fragments() {
			return failed, teleplay.Fail(ErrNoVersion, "", "The film has too few keyframes, so its picture must be converted. Choose a quality.")
		}
		failed.fragment, failed.soundLasts = fragment, true
		return failed, nil
	}
	if failed.black && fragment == failed.fragment && fault != soundRepeats { // the sound has ended, too
		return failed, f.damagedAt(fragment, noPicture)
	}
	a := failed
	if fragment != a.fragment {
		a = attempt{fragment: fragment, lead: a.lead, soundChanges: a.soundChanges}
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
			return a, teleplay.Fail(ErrNoVersion, "", "The sound has a gap, so it must be converted. Load the film again.")
		}
		a.padEnd, a.silent = true, a.padEnd
	case soundRepeats:
		a.soundChanges = true
	}
	if !f.copiesPicture() && f.convertsSound() && (fault == pictureEnds || fault == noPicture) {
		a.soundLasts, a.span = true, firstSpan
	}
	if a == before && !f.copiesPicture() && f.hasSound() && (fault == pictureEnds || fault == noPicture) {
		if a.soundLasts {
			return attempt{fragment: fragment, lead: f.firstAttempt(fragment).lead, soundChanges: a.soundChanges, black: true}, nil
		}
		a.soundLasts = true
	}
	if a == before && fragment == failed.fragment {
		return a, f.damagedAt(fragment, fault)
	}
	return a, nil
}

func (f *Film) damagedAt(fragment int, fault fault) error {
	at := int(f.Start(fragment))
	return wording.Fail(ErrDamaged, "", texts.New(
		"The film is damaged or incomplete at {time}: {statement}. Try another position, or add the file again.",
		texts.Values{"time": fmt.Sprintf("%d:%02d:%02d", at/3600, at/60%60, at%60), "statement": fault.Message}))
}
