package playback

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
)

var (
	fullHD   = facts.Track{Width: 1920, Height: 1080}
	ultraHD  = facts.Track{Width: 3840, Height: 2160}
	ultraHDR = facts.Track{Width: 3840, Height: 2160, BitDepth: 10, HDR: facts.HDR10}
)

func TestTheHeightCountsTheSource(t *testing.T) {
	twoCores := Machine{Speed: 5.4, ProcessorSpeed: 5.4, Threads: 2}
	for name, c := range map[string]struct {
		machine Machine
		track   facts.Track
		want    int
	}{
		"before the trial":             {Machine{}, ultraHD, 1080},
		"two cores, 4K":                {twoCores, ultraHD, 1080},
		"two cores, 4K with HDR":       {twoCores, ultraHDR, 720},
		"two cores, 4K with 120 fps":   {twoCores, facts.Track{Width: 3840, Height: 2160, FrameRate: 120}, 480},
		"a card, 4K":                   {Machine{Speed: 12, ProcessorSpeed: 4}, ultraHD, 2160},
		"a card does not map HDR":      {Machine{Speed: 12, ProcessorSpeed: 4}, ultraHDR, 720},
		"a slow machine":               {Machine{Speed: 1, ProcessorSpeed: 1}, fullHD, 720},
		"a very slow machine":          {Machine{Speed: 0.1, ProcessorSpeed: 0.1}, fullHD, 480},
		"little memory, 4K":            {Machine{Threads: 2, Memory: 400e6}, ultraHD, 1080},
		"little memory, 4K with HDR":   {Machine{Threads: 2, Memory: 400e6}, ultraHDR, 480},
		"too little memory for a film": {Machine{Threads: 2, Memory: 100e6}, ultraHDR, 360},
	} {
		if got := c.machine.maxHeight(c.track); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

// The measured values are the peaks of ffmpeg's resident memory, which includes its libraries.
func TestBytesAreNearWhatWasMeasured(t *testing.T) {
	for _, c := range []struct {
		track           facts.Track
		height, threads int
		measured        float64
	}{
		{fullHD, 1080, 2, 240e6}, {fullHD, 480, 2, 125e6}, {fullHD, 1080, 8, 410e6}, {fullHD, 0, 0, 74e6},
		{ultraHD, 2160, 2, 718e6}, {ultraHD, 1080, 2, 337e6}, {ultraHD, 480, 1, 184e6}, {ultraHD, 1080, 8, 591e6},
		{ultraHDR, 1080, 1, 461e6}, {ultraHDR, 1080, 2, 533e6}, {ultraHDR, 1080, 4, 661e6}, {ultraHDR, 480, 2, 356e6}, {ultraHDR, 0, 0, 249e6},
	} {
		if got := float64(Machine{Threads: c.threads}.Bytes(c.track, c.height)); got < 0.8*c.measured || got > 1.1*c.measured {
			t.Errorf("%+v: got %.0f MB", c, got/1e6)
		}
	}
}
