package hls

import (
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

const (
	// soundLead is the time before a fragment from which a run encodes the sound. The fragment's sound begins with
	// the decode time of its first picture, and encoders need some frames to settle.
	soundLead = 0.5
	// seekMargin is added to the time of a keyframe, because ffmpeg seeks 3/23 s earlier in some containers.
	seekMargin = 0.15
	// longestSilence is the time without sound after which a run stops waiting for it.
	longestSilence = 10.0
)

// Args returns the arguments before and after the input with which Run first starts ffmpeg for fragment n.
func (f *Film) Args(n int) (before, after []string) { return f.args(f.firstAttempt(n)) }

func (f *Film) args(a attempt) (before, after []string) {
	// All filters see film time.
	before = []string{"-copyts", "-itsoffset", fmt.Sprintf("%.6f", 0-f.facts.Start)}
	if f.facts.Indexed { // the header says everything; other films need the limits with which ffprobe found their tracks
		before = append(before, "-probesize", "500k", "-analyzeduration", "500k")
	}
	if at, seeks := f.seek(a); seeks {
		before = append(before, "-seek_timestamp", "1", "-noaccurate_seek", "-ss", fmt.Sprintf("%.6f", at+f.facts.Start))
	}
	device, picture := f.pictureArgs(a)
	return append(before, device...), slices.Concat(picture, f.soundArgs(a), f.waitArgs(a), f.outputArgs())
}

// seek returns the time from which an attempt reads the film, or false if it reads from the beginning.
func (f *Film) seek(a attempt) (float64, bool) {
	at := f.Start(a.fragment) - a.lead
	if !f.copiesPicture() {
		return at, at > 0
	}
	i := lastUpTo(f.keyframes, at)
	return f.keyframes[i] + seekMargin, i > 0 && at > 0
}

// waitArgs limits the time for which ffmpeg holds back the picture while it waits for sound. It fails if the first
// sound does not come in time, and later it writes the picture alone. Both show that longestSilence has no sound.
func (f *Film) waitArgs(a attempt) []string {
	switch {
	case a.soundLasts && f.copiesPicture(): // the sound after the picture gets moofs of its own, which the run skips
		return []string{"-frag_duration", "20000000"}
	case a.soundLasts: // ffmpeg repeats the last frame only at the end of the file, and must hold back the sound until then
		return []string{"-max_interleave_delta", "0"}
	case a.black && !f.convertsSound(): // the seek lands at the end of the picture, and the run skips the sound from there
		return []string{"-frag_duration", "20000000"}
	}
	wait := longestSilence + soundLead
	if !f.copiesPicture() {
		// The frames must have 1 MB, too: since version 7, ffmpeg encodes hundreds of small ones while the encoder of the sound starts.
		args := strings.Fields(fmt.Sprintf("-max_interleave_delta %.0f -max_muxing_queue_size:v %.0f -muxing_queue_data_threshold:v 1000000",
			(wait+2)*1e6, wait*f.picture.rate.perSecond()))
		if f.convertsSound() { // the last moof of a picture that ends early must not wait for all the remaining sound
			args = append(args, "-frag_duration", fmt.Sprintf("%.0f", 1.5*convertedLength*1e6))
		}
		return args
	}
	// A copied picture begins with an earlier keyframe. ffmpeg's own limit of 50 MB must be reached, too: since
	// version 7, it copies hundreds of frames while the encoder of the sound starts.
	at, _ := f.seek(a)
	wait += max(f.Start(a.fragment)-at, 0)
	return strings.Fields(fmt.Sprintf("-max_interleave_delta %.0f -max_muxing_queue_size:v %.0f", (wait+2)*1e6, wait*max(f.facts.Video[0].FrameRate, 30)))
}

// delaysInit reports whether the init section may need the first packet of the sound, as for AC-3 and for AAC from a broadcast.
func (f *Film) delaysInit() bool {
	return f.hasSound() && (f.version.Sound == playback.Copy || f.version.Sound == playback.Dolby)
}

// isExperimental reports whether ffmpeg must be allowed experimental features. It needs them in MP4 for the box of
// Dolby Vision and for MP3 below 16 kHz, and its older versions also for FLAC and Opus.
func (f *Film) isExperimental() bool {
	return (f.copiesPicture() && f.facts.Video[0].HDR == facts.DolbyVision) ||
		(f.hasSound() && !f.convertsSound() && slices.Contains([]string{"flac", "opus", "mp3"}, f.facts.Audio[f.version.Audio].Codec))
}

func (f *Film) outputArgs() []string {
	flags := "frag_keyframe+empty_moov+default_base_moof+frag_discont+skip_trailer"
	if f.delaysInit() {
		flags += "+delay_moov"
	}
	strict := "normal"
	if f.isExperimental() {
		strict = "experimental"
	}
	return strings.Fields(fmt.Sprintf("-map_metadata -1 -map_chapters -1 -avoid_negative_ts disabled -output_ts_offset %v -video_track_timescale 90000 "+
		"-use_editlist 0 -fflags +bitexact -strict %s -movflags %s -f mp4 pipe:1", timeOffset, strict, flags))
}
