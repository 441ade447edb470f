package hls

import (
	"fmt"
	"math"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

const (
	sampleRate = 48000
	// StereoBitrate is that of converted sound with two channels, in bits a second.
	StereoBitrate = 160_000
	dolbyBitrate  = 640_000
)

// soundFormat describes a converted sound.
type soundFormat struct {
	layout  string // browsers refuse AAC in the layout 5.1(side)
	frame   int    // samples
	encoder string
	track   facts.Track
}

var soundFormats = map[playback.Sound]soundFormat{
	playback.Stereo:   {"stereo", 1024, "aac -aac_coder fast", facts.Track{Codec: "aac", Profile: "LC", Channels: 2, Bitrate: StereoBitrate}},
	playback.Surround: {"5.1", 1024, "aac -aac_coder fast", facts.Track{Codec: "aac", Profile: "LC", Channels: 6, Bitrate: 384_000}},
	playback.Dolby:    {"5.1(side)", 1536, "ac3", facts.Track{Codec: "ac3", Channels: 6, Bitrate: dolbyBitrate}},
	// With the reservoir, a frame would need bytes of earlier frames, which another run may have made.
	playback.MP3: {"stereo", 1152, "libmp3lame -reservoir 0", facts.Track{Codec: "mp3", Channels: 2, Bitrate: StereoBitrate}},
}

func (s soundFormat) args() []string {
	return strings.Fields(fmt.Sprintf("-c:a %s -b:a %dk", s.encoder, s.track.Bitrate/1000))
}

func (f *Film) hasSound() bool      { return f.version.Audio != playback.None }
func (f *Film) convertsSound() bool { return f.hasSound() && f.version.Sound != playback.Copy }

// soundInput returns the number of ffmpeg's input with the sound; see Starter.
func (f *Film) soundInput() int {
	if f.version.AudioFile == 0 {
		return 0
	}
	return 1
}

// soundArgs returns the arguments that copy or convert the sound.
func (f *Film) soundArgs(a attempt) []string {
	if !f.hasSound() {
		return nil
	}
	track := fmt.Sprintf("%d:a:%d", f.soundInput(), f.version.Audio)
	if !f.convertsSound() {
		if f.facts.Audio[f.version.Audio].Codec == "aac" { // a broadcast has a header in each packet
			return []string{"-map", track, "-c:a", "copy", "-bsf:a", "aac_adtstoasc"}
		}
		return []string{"-map", track, "-c:a", "copy"}
	}
	format := soundFormats[f.version.Sound]
	lead := soundLead
	if f.copiesPicture() {
		lead = a.lead
	}
	// Each run begins with a whole frame of the run from 0. Otherwise fragments have gaps and overlaps.
	first := int(math.Max(f.Start(a.fragment)-lead, 0)*sampleRate) / format.frame * format.frame
	if a.silent {
		// If the picture has ended, ffmpeg writes nothing until the silence ends.
		end := min(f.Start(f.end(a)+1)+longestSilence, f.duration)
		source := fmt.Sprintf("anullsrc=r=%d:cl=%s,asetpts=N+%d,atrim=end=%.6f[sound]", sampleRate, format.layout, first, end)
		return append([]string{"-filter_complex", source, "-map", "[sound]"}, format.args()...)
	}
	// The second aresample fills gaps and drops overlaps above 40 ms; times on a DVD can be wrong by a frame of 32 ms.
	// It has the final rate, because first_pts counts samples of its input.
	filters := fmt.Sprintf("aresample=%d,aformat=channel_layouts=%s,aresample=async=1:min_hard_comp=0.04", sampleRate, format.layout)
	if a.soundChanges {
		filters += fmt.Sprintf(",atrim=start_pts=%d,asetpts=round(STARTPTS/%d)*%[2]d+N", first, format.frame)
	} else {
		filters += fmt.Sprintf(":first_pts=%d", first)
	}
	if f.version.AudioFile != 0 { // such a file can be much shorter or longer than the film
		filters += fmt.Sprintf(",apad,atrim=end=%.6f", f.paddedEnd(a))
	} else if a.padEnd {
		filters += fmt.Sprintf(",apad=pad_dur=%v,atrim=end=%.6f", longestPadding, f.paddedEnd(a))
	}
	return append([]string{"-map", track, "-af", filters}, format.args()...)
}
