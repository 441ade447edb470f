package hls

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// reorderTime is more than the time by which the frames of an open GOP are shown before their keyframe.
	reorderTime = 0.4
	// soundSlack is the time by which the sound of a film may end before its picture without a repair.
	soundSlack = 0.25
	// settleTime is more than the time for which an encoder of the sound needs to settle.
	settleTime = 0.1
	// copiedGap is the longest gap that a copied sound may have. Players skip short gaps.
	copiedGap = 1.0
)

// noSoundMessages are those of a process that got no sound. The filter abuffer fails if only packets could have told the format.
var noSoundMessages = regexp.MustCompile(`Too many packets buffered|Cannot write moov atom before E?AC3 packets|\[abuffer @|Neither number of channels`)

var noDecoderMessages = regexp.MustCompile(`Decoder \(codec .*\) not found|no decoder found`)

// Sink takes the output of Film.Run. A method that blocks pauses ffmpeg, and one that fails ends the run.
type Sink interface {
	// Init takes the init section. It is called once, before the first fragment.
	Init([]byte) error
	// Fragment reads fragment n to its end. If r fails, Fragment must discard the bytes and return that
	// error. The same fragment may then come again.
	Fragment(n int, r io.Reader) error
}

// Starter starts ffmpeg with these arguments before and after its input, and returns its standard output.
// Close ends the process. The version's sound file and the one track of its subtitle file must follow as further inputs,
// in film time and at least from the second from on.
type Starter func(before, after []string, from float64) (io.ReadCloser, error)

// Run makes fragment n and all later ones, with one process at a time. It returns nil after the last fragment.
// Errors of start, of a process and of out are returned unchanged. Errors about the film wrap ErrDamaged or ErrNoVersion.
func (f *Film) Run(n int, start Starter, out Sink) error {
	if n < 0 || n >= f.Fragments() {
		return teleplay.Fail(ErrNoVersion, "", "The film has no such segment. Load the film again.")
	}
	hasInit := false
	for a := f.firstAttempt(n); a.fragment < f.Fragments(); {
		before, after := f.args(a)
		process, err := start(before, after, max(f.Start(a.fragment)-a.lead, 0))
		if err != nil {
			return err
		}
		r := run{film: f, attempt: a, from: bufio.NewReader(process), fragment: a.fragment}
		err = r.split(out, &hasInit)
		process.Close()
		if fault, ok := errors.AsType[fault](err); ok {
			a, err = f.repair(a, r.fragment, fault)
		} else {
			a = f.after(a)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// run sorts the output of one process into fragments. It is the reader of the current fragment.
type run struct {
	film    *Film
	attempt attempt
	from    *bufio.Reader
	tracks  tracks

	fragment  int         // the fragment that is being made
	moof      moofSamples // the last moof whose header has been read
	unread    io.Reader   // the rest of its bytes
	belongsTo int         // its fragment
	following int         // the least fragment of the moof after it
	lastSound float64     // when the last frame of the sound in all earlier moofs is decoded
}

// split passes on fragments until the film or the attempt ends, or until r.fragment has a fault.
func (r *run) split(out Sink, hasInit *bool) error {
	f := r.film
	init, err := r.begin()
	if err != nil {
		return err
	}
	for end := f.end(r.attempt); r.fragment < end; r.fragment++ {
		for r.belongsTo < r.fragment {
			if err := r.next(); err == io.EOF {
				return pictureEnds
			} else if err != nil {
				return err
			}
		}
		if r.belongsTo > r.fragment {
			return noPicture
		}
		if err := r.check(); err != nil {
			return err
		}
		if !*hasInit {
			if err := out.Init(init); err != nil {
				return err
			}
			*hasInit = true
		}
		if err := out.Fragment(r.fragment, r); err != nil {
			return err
		}
	}
	return nil
}

// begin reads the init section and the header of the first moof, and checks that the run began in time.
func (r *run) begin() (init []byte, err error) {
	f := r.film
	if init, r.tracks, err = readInit(r.from); err == nil {
		err = r.next()
	} else if err == errBadBox && f.delaysInit() { // ffmpeg writes half a header if AC-3 has no packet yet
		if _, err = io.CopyN(io.Discard, r.from, largestHeader); err == nil {
			return nil, soundEnds
		}
	}
	_, seeks := f.seek(r.attempt)
	switch {
	case err == io.EOF:
		return nil, noPicture
	case err != nil && noDecoderMessages.MatchString(err.Error()):
		return nil, teleplay.Fail(ErrNoVersion, "",
			"The server's ffmpeg has no decoder for a track of this film. Choose another track, or install a newer ffmpeg.")
	case err != nil && noSoundMessages.MatchString(err.Error()):
		return nil, soundEnds // ffmpeg has waited in vain for the first sound
	case err != nil:
		return nil, err
	case f.copiesPicture() && seeks && r.belongsTo >= r.fragment:
		return nil, pictureIsLate
	case !f.copiesPicture() && r.moof.picture.start > f.picture.rate.seconds(f.picture.firstFrame(r.fragment))+tolerance:
		return nil, pictureIsLate
	}
	return init, nil
}

// next skips the rest of the current moof, and reads the header of the next one that has a picture.
func (r *run) next() error {
	for {
		if r.unread != nil {
			if _, err := io.Copy(io.Discard, r.unread); err != nil {
				return err
			}
		}
		header, size, moof, err := readMoof(r.from, r.tracks)
		switch {
		case err == errLongMoof && r.film.copiesPicture():
			return longMoof
		case err == errLongMoof: // the picture has ended
			return io.EOF
		case err != nil:
			return err
		}
		r.unread = io.MultiReader(bytes.NewReader(header), &payload{r.from, size})
		r.moof, r.lastSound = moof, max(r.lastSound, r.moof.sound.decodeEnd-r.moof.sound.longest)
		if moof.picture.samples > 0 {
			break
		}
	}
	f, picture := r.film, r.moof.picture
	r.belongsTo = max(r.following, f.FragmentAt(picture.start))
	r.following = r.belongsTo
	// ffmpeg writes the next moof a whole GOP later, so a fragment ends without it if no keyframe can be between.
	if cut := f.Start(r.belongsTo + 1); r.belongsTo+1 < f.Fragments() && lastUpTo(f.keyframes, picture.start)+1 >= lastUpTo(f.keyframes, cut) {
		slack := reorderTime
		if !f.copiesPicture() {
			slack = f.picture.rate.seconds(1) + tolerance
		}
		if picture.lastShown+slack >= cut {
			r.following++
		}
	}
	return nil
}

// check returns the fault of the current moof, or nil.
func (r *run) check() error {
	f, picture, sound := r.film, r.moof.picture, r.moof.sound
	last := r.fragment+1 == f.Fragments()
	if !f.copiesPicture() && r.lastSound > max(picture.decodeStart, 0)+tolerance {
		return pictureEnds // for a while: ffmpeg repeats a frame only when it has the next one, and has not held back the sound
	}
	if !f.copiesPicture() && !last {
		switch {
		case picture.lastShown > f.Start(r.fragment+1)-tolerance:
			return fmt.Errorf("the encoder %s made no keyframe at %.3f s", f.abilities.Encoder, f.Start(r.fragment+1))
		case sound.samples > 0 && sound.decodeEnd > picture.decodeEnd+sound.longest+tolerance:
			return pictureEnds // the sound continues without it
		}
	}
	// ffmpeg sorts the packets by their decode times. So the sound of a moof begins and ends with its picture,
	// or less than a frame later.
	if sound.samples == 0 {
		sound.decodeStart, sound.decodeEnd = picture.decodeStart, picture.decodeStart
	}
	late, missing, slack := sound.decodeStart-max(picture.decodeStart, 0), min(picture.decodeEnd, f.duration)-sound.decodeEnd, tolerance
	if last {
		slack = soundSlack
	}
	switch {
	case !f.hasSound():
	case f.copiesPicture() && r.fragment > 0 && r.attempt.lead < longestLead && picture.decodeStart < f.Start(r.attempt.fragment)-r.attempt.lead+settleTime:
		return soundIsLate // with few frames a second, a keyframe is decoded long before it is shown
	case !f.convertsSound():
		if max(late, missing, sound.longest) > copiedGap {
			return soundEnds
		}
	case missing > slack, late < -tolerance && r.fragment > 0:
		return soundEnds
	case float64(sound.samples*soundFormats[f.version.Sound].frame)/sampleRate > sound.decodeEnd-sound.decodeStart+soundSlack:
		return soundRepeats
	}
	return nil
}

// Read returns the bytes of the current fragment.
func (r *run) Read(b []byte) (int, error) {
	for r.belongsTo == r.fragment {
		if n, err := r.unread.Read(b); n > 0 || err != io.EOF {
			if err == io.EOF {
				err = nil
			}
			return n, err
		}
		if r.following > r.fragment || r.moof.picture.lastShown > r.film.duration+longestPadding {
			break
		}
		err := r.next()
		switch {
		case err == io.EOF && r.fragment+1 < r.film.Fragments():
			return 0, pictureEnds
		case err == nil && r.belongsTo == r.fragment:
			err = r.check()
		}
		if err != nil {
			return 0, err
		}
	}
	return 0, io.EOF
}
