package facts

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// MaxBytes is how many bytes Read or Keyframes needs of a file that comes in blocks of 128 KiB.
	MaxBytes = 64 << 20
	// maxReads is how many parts of 16 KiB are read of one film, besides its large tables. Most films need
	// fewer than 10, and each track of an MP4 film needs two.
	maxReads = 160
	// maxTail is how far from its end a film that states no duration is searched for its last picture.
	maxTail = 16 << 20
	// MaxChapters bounds what the catalog stores of one file. An audiobook can have over a thousand.
	MaxChapters = 5000
	// maxTracks does that for each kind of track.
	maxTracks = 100
	// maxSeconds is more than the length of any film, and than any clock in a broadcast.
	maxSeconds = 1e7
	// lateStart is the earliest first timestamp, in seconds, from which film time counts. Smaller ones come
	// from the delays of encoders, and players keep them.
	lateStart = 1
	// maxKeyframeGap is the longest time between two entries of a usable index, in seconds.
	maxKeyframeGap = 60
)

// ErrDamaged means that no player can open a file.
var ErrDamaged = teleplay.Fail(teleplay.ErrInvalid, "damaged_film",
	"This film is damaged or incomplete: the list of its tracks is missing. Add the file again from a good copy.")

// film is a file in one of the containers that this package reads.
type film interface {
	// facts returns false if the film is damaged. Its result is not yet cleaned.
	facts() (Facts, bool)
	// keyframes returns those of the index, in any order.
	keyframes() []Keyframe
}

// open returns nil if the file is in another container.
func open(s *container.Scanner) film {
	var head [8]byte
	s.ReadFull(head[:], 0)
	switch {
	case container.IsMP4(string(head[4:])):
		return openMP4(s)
	case string(head[:4]) == container.EBMLHeader:
		return openMatroska(s)
	}
	return nil
}

// Read returns the facts of an MP4, Matroska or WebM file. For other files their Container is empty, and
// only ffprobe can tell them. Read fails with ErrDamaged, or with the error of a read.
func Read(r io.ReaderAt, size int64) (Facts, error) {
	s := container.NewScanner(r, size, maxReads)
	film := open(s)
	if film == nil {
		return Facts{}, s.Err
	}
	f, intact := film.facts()
	if s.Err != nil {
		return Facts{}, s.Err
	}
	if !intact {
		return Facts{}, ErrDamaged
	}
	return f.cleaned(size), nil
}

// Prober runs ffprobe. convert.Service implements it, and describes the methods.
type Prober interface {
	Probe(ctx context.Context, f teleplay.File, background bool) (Facts, error)
	CanProbe() bool
}

// ReadOrProbe does what Read does, and asks ffprobe if that finds no film in r, the bytes of the file. So the
// Container is empty only if no node has ffprobe, or p is nil. background is true if nobody waits.
func ReadOrProbe(ctx context.Context, r io.ReaderAt, file teleplay.File, p Prober, background bool) (Facts, error) {
	f, err := Read(r, file.Size)
	if p == nil || f.Container != "" || (err != nil && !errors.Is(err, ErrDamaged)) {
		return f, err
	}
	if probed, err := p.Probe(ctx, file, background); err != nil || probed.Container != "" {
		return probed, err
	}
	return f, err
}

// Keyframes returns the keyframes that the index of a film lists, sorted by their time. The film may have
// more of them. The first one has a negative time if the film was cut after it. Keyframes returns none if
// the film has no usable index, and an error only if a read fails.
func Keyframes(r io.ReaderAt, size int64) ([]Keyframe, error) {
	s := container.NewScanner(r, size, maxReads)
	var keyframes []Keyframe
	if film := open(s); film != nil {
		keyframes = sorted(film.keyframes(), size)
	}
	if s.Err != nil {
		return nil, s.Err
	}
	return keyframes, nil
}

// sorted sorts keyframes, and drops those that are repeated or that no player needs or can reach.
func sorted(keyframes []Keyframe, size int64) []Keyframe {
	keyframes = slices.DeleteFunc(keyframes, func(k Keyframe) bool { return k.Offset <= 0 || k.Offset >= size || !(math.Abs(k.Time) < maxSeconds) })
	slices.SortStableFunc(keyframes, func(a, b Keyframe) int { return cmp.Compare(a.Time, b.Time) })
	keyframes = slices.CompactFunc(keyframes, func(a, b Keyframe) bool { return a.Time == b.Time })
	for len(keyframes) > 1 && keyframes[1].Time <= 0 {
		keyframes = keyframes[1:]
	}
	return keyframes
}

// covers reports whether sorted keyframes leave no long gap in a film. An index that a program has
// written for only a part of the film, or for only a few of its keyframes, does.
func covers(keyframes []Keyframe, duration float64) bool {
	last := 0.0
	for _, k := range keyframes {
		if k.Time-last > maxKeyframeGap {
			return false
		}
		last = k.Time
	}
	return len(keyframes) > 0 && duration-last <= maxKeyframeGap
}

// inRange returns x, or 0 if it is not a number between low and high.
func inRange[N int | float64](x, low, high N) N {
	if x >= low && x <= high {
		return x
	}
	return 0
}

// cleaned returns the facts with their bit rate, and without anything that no real film has. Their
// users need not check them again.
func (f Facts) cleaned(size int64) Facts {
	f.Container = container.CleanText(f.Container)
	f.Start, f.Duration = inRange(f.Start, -maxSeconds, 1e10), inRange(f.Duration, 0.001, maxSeconds)
	if f.Duration > 0 {
		f.Bitrate = int64(inRange(float64(size)*8/f.Duration, 0, 1e15))
	}
	for _, list := range []*[]Track{&f.Video, &f.Audio, &f.Subtitles} {
		*list = (*list)[:min(len(*list), maxTracks)]
		for i := range *list {
			t := &(*list)[i]
			t.Codec, t.Language, t.Title = container.CleanText(t.Codec), container.CleanText(t.Language), container.CleanText(t.Title)
			if t.Language == "und" {
				t.Language = ""
			}
			t.Channels, t.SampleRate = inRange(t.Channels, 1, 64), inRange(t.SampleRate, 1, 1<<23)
			t.Width, t.Height, t.BitDepth = inRange(t.Width, 1, 1<<16), inRange(t.Height, 1, 1<<16), inRange(t.BitDepth, 1, 32)
			t.FrameRate = inRange(t.FrameRate, 0.001, 500) // larger ones are the rate of the film's clock
			t.Start = inRange(t.Start, 0, maxSeconds)
			t.Tag, t.Profile, t.PCM = container.CleanText(t.Tag), container.CleanText(t.Profile), container.CleanText(t.PCM)
			t.Level, t.RefFrames, t.SampleBits = inRange(t.Level, 1, 255), inRange(t.RefFrames, 1, 16), inRange(t.SampleBits, 1, 64)
			if !slices.Contains([]string{"pcm", "flac", "alac", "ape", "wavpack", "tta", "wmalossless"}, t.Codec) {
				t.SampleBits = 0
			}
			// ffmpeg keeps the old tags of a film that it makes smaller.
			if t.Bitrate < 0 || ((f.Container == "mkv" || f.Container == "webm") && t.Bitrate > f.Bitrate) {
				t.Bitrate = 0
			}
			if list == &f.Video {
				t.PixelAspect = cmp.Or(inRange(t.PixelAspect, 0.1, 10), 1)
			}
		}
	}
	f.Chapters = f.Chapters[:min(len(f.Chapters), MaxChapters)]
	for i, c := range f.Chapters {
		f.Chapters[i] = Chapter{inRange(c.Start, 0, maxSeconds), container.CleanText(c.Title)}
	}
	slices.SortStableFunc(f.Chapters, func(a, b Chapter) int { return cmp.Compare(a.Start, b.Start) })
	return f
}
