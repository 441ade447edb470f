package hls

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// songFragment is the length of a fragment of a song, and songLead the time before its first fragment at which a run
	// begins, so that the decoder and the encoder have settled. Both are in seconds, and are rounded down to whole frames.
	songFragment, songLead = 6, 1
	// longestSong is in seconds. Some audiobooks last for days.
	longestSong = 100 * 3600.0
	// exactSeeks is the time up to which a run finds the exact frame of an MP3 file, for which ffmpeg reads all earlier ones.
	exactSeeks = 15 * 60
)

// Song is one version of an audio file. Decoding can begin at each frame, and all frames have the same length. So a run only
// counts the frames of ffmpeg, and writes the moofs itself.
type Song struct {
	timeline
	format  playback.Song
	program string // the version of ffmpeg
}

// NewSong places the cuts. The error wraps ErrDamaged or ErrNoVersion.
func NewSong(f facts.Facts, format playback.Song, a ffmpeg.Abilities) (*Song, error) {
	if len(f.Audio) == 0 {
		return nil, teleplay.Fail(ErrNoVersion, "", "The file has no sound.")
	} else if !(f.Duration > 0 && f.Duration <= longestSong) {
		return nil, teleplay.Fail(ErrDamaged, "", "The file does not say how long the song is. Play it in another player.")
	}
	s := &Song{timeline{f.Duration, []float64{0}}, format, a.Version}
	for n := 1; s.seconds(s.firstFrame(n)) <= f.Duration-shortestLast; n++ {
		s.cuts = append(s.cuts, s.seconds(s.firstFrame(n)))
	}
	return s, nil
}

// frameLength returns the number of samples in a frame.
func frameLength(format playback.Song) int64 {
	if format.Codec == "mp3" && format.SampleRate < 32000 {
		return 576
	}
	return map[string]int64{"aac": 1024, "mp3": 1152, "opus": 960, "flac": 4096}[format.Codec]
}

func (s *Song) frames(seconds int64) int64 {
	return seconds * int64(s.format.SampleRate) / frameLength(s.format)
}

func (s *Song) seconds(frames int64) float64 {
	return float64(frames*frameLength(s.format)) / float64(s.format.SampleRate)
}

func (s *Song) firstFrame(fragment int) int64 { return int64(fragment) * s.frames(songFragment) }

// args returns the arguments of a run that begins at a second.
func (s *Song) args(from float64) (before, after []string) {
	if from > 0 {
		before = []string{"-ss", fmt.Sprintf("%.6f", from)}
	}
	if from > exactSeeks {
		before = append(before, "-fflags", "+fastseek")
	}
	f := s.format
	encoder := map[string]string{
		"aac":  fmt.Sprintf("aac -aac_coder fast -b:a %dk", f.Quality),
		"mp3":  fmt.Sprintf("libmp3lame -reservoir 0 -b:a %dk", f.Quality), // with a reservoir, a frame needs bytes of the frames before it
		"opus": fmt.Sprintf("libopus -vbr constrained -b:a %dk", f.Quality),
		"flac": fmt.Sprintf("flac -frame_size %d -sample_fmt %s", frameLength(f), map[int]string{16: "s16", 24: "s32"}[f.Quality]),
	}[f.Codec]
	// The length of some files is an estimate. Silence fills the fragments that the playlist has promised.
	return before, strings.Fields(fmt.Sprintf("-map 0:a:0 -af apad=whole_dur=%.6f -ar %d -ac %d -c:a %s -map_metadata -1 -map_chapters -1 "+
		"-use_editlist 0 -fflags +bitexact -strict experimental -frag_duration 500000 -movflags empty_moov+default_base_moof+skip_trailer -f mp4 pipe:1",
		s.Start(s.Fragments()-1)+min(shortestLast, s.duration)-from, f.SampleRate, f.Channels, encoder))
}

// Output is like Film.Output.
func (s *Song) Output() string {
	_, after := s.args(0)
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Append(nil, s.program, after, s.cuts)))
}

// Run is like Film.Run. The last fragment has all the remaining sound, also if the file has stated a shorter length.
func (s *Song) Run(n int, start Starter, out Sink) error {
	r := songRun{song: s, next: max(s.firstFrame(n)-s.frames(songLead), 0)}
	before, after := s.args(s.seconds(r.next))
	process, err := start(before, after, s.seconds(r.next))
	if err != nil {
		return err
	}
	defer process.Close()
	r.from = bufio.NewReader(process)
	init, _, err := readInit(r.from)
	switch {
	case err == io.EOF:
		return errSongEnds
	case err != nil && (noDecoderMessages.MatchString(err.Error()) || strings.Contains(err.Error(), "Unknown encoder")):
		return teleplay.Fail(ErrNoVersion, "", "The server's ffmpeg lacks a codec for this song. Install a complete ffmpeg.")
	case err == nil:
		err = out.Init(init)
	}
	for ; err == nil && n < s.Fragments(); n++ {
		err = out.Fragment(n, &pieces{next: func() ([]byte, error) { return r.nextMoof(n) }})
	}
	return err
}

var errSongEnds = teleplay.Fail(ErrDamaged, "", "The song is damaged or incomplete. Add the file again from a good copy.")

// songRun sorts the frames of one process into fragments.
type songRun struct {
	song   *Song
	from   io.Reader
	unused [][]byte // frames that have been read
	next   int64    // the number of the first of them in the song
}

// nextMoof returns the next moof of fragment n, or nothing for frames before it, or io.EOF.
func (r *songRun) nextMoof(n int) (_ []byte, err error) {
	s, last := r.song, n+1 == r.song.Fragments()
	first, end := s.firstFrame(n), s.firstFrame(n+1)
	if last {
		end = s.frames(longestSong)
	}
	if r.next >= end {
		return nil, io.EOF
	}
	if len(r.unused) == 0 {
		if r.unused, _, err = readFrames(r.from); err == io.EOF && (!last || r.next <= first) {
			return nil, errSongEnds
		} else if err != nil {
			return nil, err
		}
	}
	if r.next < first {
		end = first
	}
	frames, at := r.unused[:min(int64(len(r.unused)), end-r.next)], r.next
	r.unused, r.next = r.unused[len(frames):], r.next+int64(len(frames))
	if at < first {
		return nil, nil
	}
	return soundMoof(frames, timeOffset*int64(s.format.SampleRate)+at*frameLength(s.format), frameLength(s.format)), nil
}

// readFrames reads a moof with one track. start is the time of its first frame, in samples.
func readFrames(r io.Reader) (frames [][]byte, start int64, _ error) {
	moof, err := readBox(r, "moof")
	if err != nil {
		return nil, 0, err
	}
	mdat, err := readBox(r, "mdat")
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return nil, 0, err
	}
	data := container.Fields{Rest: mdat[8:]}
	err = eachSample(moof[8:], tracks{1}, func(s sample) {
		if len(frames) == 0 {
			start = s.decoded
		}
		if frame := data.Bytes(int(s.size)); len(frame) > 0 {
			frames = append(frames, frame)
		}
	})
	if data.Short {
		err = errBadBox
	}
	return frames, start, err
}

// soundMoof returns the boxes moof and mdat for frames of one length, or nothing for no frames. The times are in samples.
func soundMoof(frames [][]byte, start, length int64) []byte {
	if len(frames) == 0 {
		return nil
	}
	numbers := func(kind string, values ...int64) []byte {
		var b []byte
		for _, n := range values {
			b = binary.BigEndian.AppendUint32(b, uint32(n))
		}
		return box(kind, b)
	}
	const (
		headerFlags = 0x020028 // offsets count from the moof; a default length and default flags follow
		independent = 0x02000000
		runFlags    = 0x000201 // an offset follows, and the size of each frame
		version1    = 1 << 24  // its time has 64 bits
	)
	moof := func(offset int) []byte {
		run := []int64{runFlags, int64(len(frames)), int64(offset)}
		for _, f := range frames {
			run = append(run, int64(len(f)))
		}
		traf := slices.Concat(numbers("tfhd", headerFlags, 1, length, independent), numbers("tfdt", version1, start>>32, start), numbers("trun", run...))
		return box("moof", append(numbers("mfhd", 0, 1+start/length), box("traf", traf)...))
	}
	return append(moof(len(moof(0))+8), box("mdat", slices.Concat(frames...))...)
}

// pieces reads the results of next, up to its first error.
type pieces struct {
	next   func() ([]byte, error)
	unread []byte
	err    error
}

func (p *pieces) Read(b []byte) (int, error) {
	for len(p.unread) == 0 {
		if p.err != nil {
			return 0, p.err
		}
		p.unread, p.err = p.next()
	}
	n := copy(b, p.unread)
	p.unread = p.unread[n:]
	return n, nil
}
