package playback

import "github.com/teleplay/teleplay/internal/media/facts"

// Machine estimates what converting a picture costs on one node. The factors were measured with ffmpeg 5.1 and libx264.
type Machine struct {
	Speed          float64 // see ffmpeg.Abilities
	ProcessorSpeed float64 // likewise
	Threads        int     // of each decoder, filter graph and encoder
	Memory         int64   // the most bytes that one process can get; 0 = no limit
}

// ProcessMemory is the number of bytes that each ffmpeg or vips needs besides its pictures.
const ProcessMemory = 40 << 20

// pixels returns those of a track, and those of its picture after converting.
func pixels(t facts.Track, height int) (from, to float64) {
	from = min(float64(t.Width)*float64(t.Height), 1e9)
	return from, min(from, float64(height*height)*16/9)
}

// Load returns the part of the machine that converting takes while the film plays; 0 = unknown. A graphics card only encodes.
// Compared with encoding a pixel, decoding it takes half as long, and mapping it from HDR 3.5 times as long.
func (m Machine) Load(t facts.Track, height int) float64 {
	if m.Speed == 0 || m.ProcessorSpeed == 0 {
		return 0
	}
	from, to := pixels(t, height)
	beside := from / 2 * max(1, t.FrameRate/30)
	if t.HDR != "" {
		beside += 3.5 * to
	}
	return (to/m.Speed + beside/m.ProcessorSpeed) / (1920 * 1080)
}

// Bytes returns the memory of the process that converts. With the height 0, it only decodes.
func (m Machine) Bytes(t facts.Track, height int) int64 {
	from, to := pixels(t, height)
	decoding, encoding := 16*from, 68*to
	if t.BitDepth > 8 {
		decoding *= 2
	}
	if t.HDR != "" {
		encoding += 39 * to
	}
	return ProcessMemory + int64((decoding+encoding)*float64(6+m.Threads)/8)
}

// Fits reports whether one process can get so many bytes.
func (m Machine) Fits(bytes int64) bool { return m.Memory == 0 || bytes <= m.Memory }

// maxHeight returns the largest quality that fits into the memory, and that is converted in time. Below 480, hardly any time is saved.
// Until the speed is known, it is at most 1080.
func (m Machine) maxHeight(t facts.Track) (height int) {
	for _, q := range Qualities {
		height = q.Height
		inTime := m.Load(t, height) <= 1 && (m.Speed > 0 || height <= 1080)
		if (inTime || height <= 480) && m.Fits(m.Bytes(t, height)) {
			break
		}
	}
	return height
}
