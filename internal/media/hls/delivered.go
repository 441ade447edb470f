package hls

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// Delivered returns the facts of a version's fragments, without making any. The film must have the version's tracks.
// The bit rate, level and reference frames of a converted picture are upper limits. With a copied picture, the whole
// bit rate is that of the file plus that of a converted sound.
func Delivered(f facts.Facts, v playback.Version) facts.Facts {
	f, _ = playback.WithoutCovers(f)
	film := Film{facts: f, version: v}
	out := facts.Facts{Container: "mp4", Duration: f.Duration, Bitrate: v.Bitrate(), Streams: 1, Video: []facts.Track{film.deliveredPicture()}}
	if v.TS {
		out.Container = "ts"
	}
	if film.hasSound() {
		sound := soundFormats[v.Sound].track
		sound.SampleRate = sampleRate
		if !film.convertsSound() {
			sound = f.Audio[v.Audio]
		}
		sound.Position = 1
		out.Audio, out.Streams = []facts.Track{sound}, 2
		out.Bitrate += cmp.Or(sound.Bitrate, dolbyBitrate)
	}
	if film.copiesPicture() {
		out.Bitrate = f.Bitrate + soundFormats[v.Sound].track.Bitrate
	}
	return out
}

func (f *Film) deliveredPicture() facts.Track {
	t := f.facts.Video[0]
	if f.copiesPicture() {
		t.Position, t.Tag = 0, copiedTag(t)
		if f.version.TS || !f.isExperimental() { // players then show the base layer
			t.DolbyProfile, t.DolbyBase = 0, 0
		}
		return t
	}
	p, bitrate := newPicture(t, f.version.Height), f.version.Bitrate()
	return facts.Track{
		Codec: "h264", Tag: "avc1", Profile: "High", Level: p.level(bitrate), RefFrames: referenceFrames, Bitrate: bitrate,
		Width: p.width, Height: p.height, FrameRate: p.rate.perSecond(), PixelAspect: 1, BitDepth: 8, Chroma: "420",
	}
}

// referenceFrames is the number that libx264 states when B-frames refer to each other.
const referenceFrames = 4

// levels has limits from table A-1 of H.264: the macroblocks in a second and in a frame, and the bits in the buffer
// of the profile High. Each of these levels can keep referenceFrames of its largest frames.
var levels = []struct {
	level, perSecond, perFrame int
	buffer                     int64
}{
	{30, 40_500, 1620, 12_500_000},
	{31, 108_000, 3600, 17_500_000},
	{32, 216_000, 5120, 25_000_000},
	{40, 245_760, 8192, 31_250_000},
	{41, 245_760, 8192, 78_125_000},
	{42, 522_240, 8704, 78_125_000},
	{50, 589_824, 22_080, 168_750_000},
	{51, 983_040, 36_864, 300_000_000},
}

// level returns the lowest level from 3.0 that holds the picture. The encoder's buffer has two seconds.
func (p picture) level(bitrate int64) int {
	across, down := (p.width+15)/16, (p.height+15)/16
	blocks, side := across*down, max(across, down)
	for _, l := range levels {
		if blocks <= l.perFrame && side*side <= 8*l.perFrame && float64(blocks)*p.rate.perSecond() <= float64(l.perSecond) && 2*bitrate <= l.buffer {
			return l.level
		}
	}
	return 52
}
